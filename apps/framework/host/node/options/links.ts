import { resolve } from "node:path";
import { readClientSecret } from "@lockstep/cluster/client-protocol/client-secret";
import type { LinkTarget } from "@lockstep/cluster/remote-services/courier";
import type { Service } from "@lockstep/domain/contract/context";
import type { Application } from "../../application.ts";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

/** The address of another application's cluster, from the command line. */
export interface LinkOption {
  readonly name: string;
  /** Addresses of its nodes' native protocol: `host:port`. */
  readonly endpoints: readonly string[];
  /** Copy of the secret file by which that cluster's nodes authenticate clients. */
  readonly secretPath: string;
}

/** @throws Error that names the mistake and the expected form */
export function parseLink(text: string): LinkOption {
  const [, name, list, secretPath] = /^([a-z][a-z0-9-]*)=([^@]+)@(.+)$/.exec(text) ?? [];
  const endpoints = list?.split(",") ?? [];
  if (name !== undefined && endpoints.every((endpoint) => /^.+:\d+$/.test(endpoint))) {
    return { name, endpoints, secretPath: resolve(secretPath!) };
  }
  throw new Error(
    `it takes the other application, its nodes and its secret file: account=host:9001,host:9002@FILE, not ${text}`,
  );
}

export function linkText({ name, endpoints, secretPath }: LinkOption): string {
  return `${name}=${endpoints.join(",")}@${secretPath}`;
}

/**
 * Finds the clusters of the services that the application calls and does not run itself.
 *
 * @param services the application's
 * @throws NoLinkError, SecretFileError
 */
export function linkTargets(
  application: Application,
  links: readonly LinkOption[],
  services: readonly Service[] = application.services(),
): LinkTarget[] {
  if (application.linkTargets !== undefined) return application.linkTargets(links);
  const called = new Set(services.flatMap(({ calls = [] }) => calls));
  for (const { schemaId } of services) called.delete(schemaId);
  const others = application.calls ?? [];
  return [...called].map((schemaId) => {
    const other = others.find(({ protocols }) =>
      protocols.some(({ contract }) => contract.schemaId === schemaId),
    );
    const link = links.find(({ name }) => name === other?.name);
    if (link === undefined) {
      throw new CodedError(
        "NO_LINK",
        other === undefined
          ? `${application.name} calls the service with schema id ${schemaId}, which none of its applications has: ` +
              "name one in `calls` of its application.ts"
          : `${application.name} calls the services of ${other.name}, which run in another cluster. Add its address: ` +
              `--link ${other.name}=host:port,host:port@FILE, where FILE is a copy of that cluster's client-secret`,
      );
    }
    const { name, endpoints, secretPath } = link;
    return { schemaId, name, endpoints, secret: readClientSecret(secretPath) };
  });
}
