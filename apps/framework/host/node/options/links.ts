import { resolve } from "node:path";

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
