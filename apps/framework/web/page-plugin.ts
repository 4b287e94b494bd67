import { DEFAULT_NAME } from "@lockstep/gateway/brand";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { escapeHtml } from "@lockstep/gateway/http/html-text";
import type { FastifyReply } from "fastify";
import { branding, logoRoute } from "./branded-page.ts";
import { builtPage, readBuiltFile, readEntries, withScreens } from "./page-assets.ts";
import { UiFiles } from "./ui-files.ts";
import { UNLISTED_ROUTE } from "./unlisted-route.ts";

declare module "fastify" {
  interface FastifyInstance {
    /** URLs of the cluster's gateways, so that a page can continue at another node when its own fails. */
    nodeUrls?: () => readonly string[];
  }
}

/** Let a service worker, a file named `offline-worker.ts`, answer for all pages and ask this node for them. */
const WORKER_HEADERS = {
  "service-worker-allowed": "/",
  "content-security-policy": "default-src 'none'; connect-src 'self'",
} as const;

export type PageContent = readonly string[] | "contract" | "exchange";

export interface PageOptions {
  /** Name of the application; by default that of its brand. */
  readonly title?: string;
  /** Path of the page, such as `/staff`; `/` by default. */
  readonly path?: string;
  /** Feature at whose first screen the page opens. Its staff then see no other feature. */
  readonly firstFeature?: string | undefined;
  /** Like `firstFeature`, by the name of a screen. */
  readonly firstScreen?: string;
  /** Paths of the application's own compiled screens. */
  readonly ui?: readonly string[];
  /** Adds the screen with generated forms, which needs `extensionsRoute`. */
  readonly hasExtensions?: boolean;
}

/**
 * Serves a built page and, below `/assets/`, the files of all built pages.
 *
 * @param content the features whose screens the page has, by the names of their folders in `apps`; `"contract"` for
 *   the page that is generated from the cluster's contracts; `"exchange"` for the screens of the products in the build
 */
export function pagePlugin(
  content: PageContent,
  { title, path = "", firstFeature, firstScreen, ui = [], hasExtensions = false }: PageOptions = {},
): GatewayPlugin {
  const attributes = Object.entries({ "first-feature": firstFeature, "first-screen": firstScreen })
    .map(([name, value]) => (value === undefined ? "" : `data-${name}="${value}" `))
    .join("");
  return async (app) => {
    // Threads that import this module without serving do not load the plugin.
    const { default: fastifyStatic } = await import("@fastify/static");
    await app.register(fastifyStatic, { root: builtPage, serve: false, preCompressed: true });
    const uiFiles = new UiFiles(ui);
    await app.register(uiFiles.routes);
    await app.register(logoRoute);
    const withBrand = branding(app.brand);
    const titleTag = `<title>${escapeHtml(title ?? app.brand?.name ?? DEFAULT_NAME)}</title>`;
    const titled = (html: string): string => html.replace(/<title>[^<]*<\/title>/, () => titleTag);
    const page: GatewayPlugin = async (at) => {
      at.get("/", UNLISTED_ROUTE, async (request, reply) => {
        const nodeUrls = (await app.isInternal(request)) ? app.nodeUrls?.() : undefined;
        const { html, scriptSources = [] } = await readPage(content, uiFiles, hasExtensions);
        reply.header("content-security-policy", contentSecurityPolicy(nodeUrls ?? [], scriptSources));
        reply.type("text/html; charset=utf-8").header("cache-control", "no-cache");
        if (html === undefined) return reply.send(titled(NOT_BUILT));
        variesWithEncoding(reply); // A proxy may compress the page.
        return reply.send(titled(withBrand(html).replace("<html ", `<html ${attributes}`)));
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

/** @returns no HTML until the page is built, with the screens of all these features */
async function readPage(
  content: PageContent,
  uiFiles: UiFiles,
  hasExtensions: boolean,
): Promise<{ readonly html?: string | undefined; readonly scriptSources?: readonly string[] }> {
  const file = content === "contract" ? "contract.html" : "index.html";
  const html = (await readBuiltFile(file))?.toString();
  if (html === undefined || content === "contract") return { html };
  const built = await readEntries();
  if (built?.scripts["ui"] === undefined) return {}; // `npm start` may still be replacing an earlier release's page.
  const { screens, scripts } = built;
  const names = content === "exchange" ? ["theatre", "trading"].filter((name) => name in screens) : content;
  if (!names.every((name) => Object.hasOwn(screens, name))) return {};
  const { entries, head, scriptSources } = uiFiles.additions(built);
  const all = [
    ...names.map((name) => screens[name]),
    ...(hasExtensions ? [scripts["extensions"]] : []),
    ...entries,
  ];
  return { html: withScreens(html, all).replace("<script ", (first) => head + first), scriptSources };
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
function contentSecurityPolicy(nodeUrls: readonly string[], scriptSources: readonly string[]): string {
  const nodes = nodeUrls.flatMap((url) => [url, url.replace(/^http/, "ws")]);
  return [
    "default-src 'none'",
    ["script-src 'self'", ...scriptSources].join(" "),
    "style-src 'self' 'unsafe-inline'", // Charts set the styles of their elements.
    "img-src 'self' data:",
    `connect-src ${["'self'", ...nodes].join(" ")}`,
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join("; ");
}

const NOT_BUILT = `<!doctype html><html lang="en"><title></title>
<p>This node runs, and its page is not built: <code>npm run build</code>. The API is at <a href="/docs">/docs</a>.`;
