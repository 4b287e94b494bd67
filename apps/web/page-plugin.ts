import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import type { FastifyReply } from "fastify";
import { builtPage } from "./page-assets.ts";
import { UNLISTED_ROUTE } from "./unlisted-route.ts";

declare module "fastify" {
  interface FastifyInstance {
    /** URLs of the cluster's gateways, so that a page can continue at another node when its own fails. */
    nodeUrls?: () => readonly string[];
  }
}

/** Let the service worker of a theatre's site answer for all its pages, and ask this node for them. */
const WORKER_HEADERS = {
  "service-worker-allowed": "/",
  "content-security-policy": "default-src 'none'; connect-src 'self'",
} as const;

export interface PageOptions {
  /** Name of the application. */
  readonly title?: string;
  /** Path of the page, such as `/staff`; `/` by default. */
  readonly path?: string;
  /** Name of the screen that comes first, such as `box-office`; that of the page by default. */
  readonly firstScreen?: string;
}

/**
 * Serves a built page and, below `/assets/`, the files of all built pages.
 *
 * @param name `exchange`, or `contract` for the page that is generated from the cluster's contracts
 */
export function pagePlugin(
  name: "exchange" | "contract",
  { title = "Lockstep", path = "", firstScreen }: PageOptions = {},
): GatewayPlugin {
  return async (app) => {
    // Threads that import this module without serving do not load the plugin.
    const { default: fastifyStatic } = await import("@fastify/static");
    await app.register(fastifyStatic, { root: builtPage, serve: false, preCompressed: true });
    const page: GatewayPlugin = async (at) => {
      at.get("/", UNLISTED_ROUTE, async (request, reply) => {
        const nodeUrls = (await app.isInternal(request)) ? app.nodeUrls?.() : undefined;
        reply.header("content-security-policy", contentSecurityPolicy(nodeUrls ?? []));
        const file = join(builtPage, `${name}.html`);
        reply.type("text/html; charset=utf-8").header("cache-control", "no-cache");
        if (!existsSync(file)) return reply.send(NOT_BUILT);
        variesWithEncoding(reply); // A proxy may compress the page.
        const html = readFileSync(file, "utf8");
        const titled = html.replace("<title>Lockstep</title>", `<title>${title}</title>`);
        if (firstScreen === undefined) return reply.send(titled);
        return reply.send(titled.replace("<html ", `<html data-first-screen="${firstScreen}" `));
      });
    };
    await app.register(page, { prefix: path }); // With and without a slash at the end.
    app.get("/licenses", UNLISTED_ROUTE, (_request, reply) => reply.sendFile("licenses.txt"));
    // Names of these files change with their content.
    app.get<{ Params: { name: string } }>("/assets/:name", UNLISTED_ROUTE, (request, reply) => {
      const { name: file } = request.params;
      if (!/^\w[\w.-]*$/.test(file)) return reply.callNotFound();
      variesWithEncoding(reply);
      if (file.startsWith("offline-worker")) reply.headers(WORKER_HEADERS);
      return reply.sendFile(`assets/${file}`, { maxAge: "365d", immutable: true });
    });
  };
}

/**
 * Tells caches to keep an answer for each encoding, because files are gzipped for clients that accept it. Another
 * plugin may have named the origin.
 */
function variesWithEncoding(reply: FastifyReply): void {
  const others = [reply.getHeader("vary") ?? []].flat().map(String);
  reply.header("vary", [...others, "Accept-Encoding"].join(", "));
}

/** Returns a policy that allows scripts from this node, and data from any node of the cluster. */
function contentSecurityPolicy(nodeUrls: readonly string[]): string {
  const nodes = nodeUrls.flatMap((url) => [url, url.replace(/^http/, "ws")]);
  return [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self' 'unsafe-inline'", // Charts set the styles of their elements.
    "img-src 'self' data:",
    `connect-src ${["'self'", ...nodes].join(" ")}`,
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join("; ");
}

const NOT_BUILT = `<!doctype html><html lang="en"><title>Lockstep</title>
<p>This node runs, and its page is not built: <code>npm run build</code>. The API is at <a href="/docs">/docs</a>.`;
