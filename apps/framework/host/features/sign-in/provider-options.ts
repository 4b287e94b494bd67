import type { NodeOptions } from "../../node/options/options.ts";
import { secretOf } from "../../node/options/secret.ts";

/** Client of the venue's OpenID Connect provider. */
export interface ProviderOptions {
  /** `https://login.theatre.example`. */
  readonly issuer: string;
  readonly clientId: string;
  /** Undefined for a public client. */
  readonly clientSecret?: string | undefined;
}

/**
 * @returns undefined if the options name no provider
 * @throws CodedError SECRET_FILE
 */
export function providerOf({
  openid,
  openidClient,
  openidSecretFile: path,
}: NodeOptions): ProviderOptions | undefined {
  if (openid === undefined || openidClient === undefined) return undefined;
  const clientSecret = secretOf({
    option: "--openid-secret-file",
    path,
    variable: "LOCKSTEP_OPENID_SECRET",
  })?.trim();
  return { issuer: openid, clientId: openidClient, clientSecret };
}

/** @throws RangeError that shows the correct form */
export function parseIssuer(text: string): string {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  const isLocal = /^(localhost|127\.[\d.]+|\[::1\])$/.test(url?.hostname ?? "");
  if (url?.protocol === "https:" || (url?.protocol === "http:" && isLocal)) return text;
  throw new RangeError("it takes the provider's issuer URL, such as https://login.example");
}
