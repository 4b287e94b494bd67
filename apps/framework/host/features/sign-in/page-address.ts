import type { FastifyRequest } from "fastify";
import { originsOf } from "../../node/options/origins.ts";

/**
 * Finds the address of the nodes' pages, for links in emails and at the provider. A client can name any host in its
 * request, so only known ones count: otherwise an email of the venue could lead to another site.
 */
export class PageAddress {
  readonly #publicUrl: string | undefined;
  readonly #nodeUrls: () => readonly string[];

  /**
   * @param publicUrl address that people type, such as `https://tickets.example`; undefined for those of the nodes
   * @param nodeUrls returns the addresses of the gateways
   */
  constructor(publicUrl: string | undefined, nodeUrls: () => readonly string[]) {
    this.#publicUrl = publicUrl;
    this.#nodeUrls = nodeUrls;
  }

  /** @returns an origin; undefined if the request names an unknown host */
  originFor({
    protocol,
    host,
    hostname,
  }: Pick<FastifyRequest, "protocol" | "host" | "hostname">): string | undefined {
    if (this.#publicUrl !== undefined) return this.#publicUrl;
    const asked = `${protocol}://${host}`;
    const isLocal = /^(localhost|127\.\d+\.\d+\.\d+|\[::1\])$/.test(hostname);
    return isLocal || this.#nodeUrls().flatMap(originsOf).includes(asked) ? asked : undefined;
  }
}

/** Returns the path of a page on this site; `/` for anything that could lead elsewhere. */
export function localPath(path: unknown): string {
  return typeof path === "string" && /^\/[\w./-]{0,500}$/.test(path) && !path.includes("//") ? path : "/";
}
