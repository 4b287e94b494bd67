import type { Credentials } from "@lockstep/gateway/client";
import { readTextFile } from "@lockstep/host/node/files/text-file";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

/** Formats credentials for `readKeyFile`. */
export function keyFileText({ key, secret }: Credentials): string {
  return `key     ${key}\nsecret  ${secret}\n`;
}

/**
 * Reads the output of `lockstep create-key`; other lines may surround it.
 *
 * @throws KeyFileError, TextFileError, and the system's errors
 */
export function readKeyFile(path: string): Credentials {
  const text = readTextFile(path);
  const valueOf = (name: string): string | undefined =>
    new RegExp(String.raw`^[ \t\uFEFF]*${name}[ \t]+(\S+)[ \t]*$`, "m").exec(text)?.[1];
  const [key, secret] = [valueOf("key"), valueOf("secret")];
  if (key === undefined || secret === undefined) {
    throw new CodedError(
      "KEY_FILE",
      `${path} has no lines "key …" and "secret …", as lockstep create-key --out writes them`,
    );
  }
  return { key, secret };
}
