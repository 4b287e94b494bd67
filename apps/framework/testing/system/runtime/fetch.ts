import { type IncomingMessage, request as httpRequest } from "node:http";
import type { Handler } from "@lockstep/gateway/client/requests/outgoing";

const REDIRECTS: ReadonlySet<number> = new Set([301, 302, 303, 307, 308]);
const WITHOUT_BODY: ReadonlySet<number> = new Set([204, 205, 304]);
const REDIRECTS_MAX = 20;

/** `fetch` on the virtual network, with a connection for each request. Node's own has sockets and timers that cannot be replaced. */
export async function virtualFetch(input: string | URL | Request, init: RequestInit = {}): Promise<Response> {
  const { signal } = init;
  const request = new Request(input, { ...init, signal: null });
  let url = new URL(request.url);
  let { method } = request;
  let body = request.body === null ? undefined : Buffer.from(await request.arrayBuffer());
  for (let redirects = 0; ; redirects++) {
    signal?.throwIfAborted();
    const headers = { ...Object.fromEntries(request.headers), host: url.host };
    const response = await exchange(url, { method, headers, signal }, body);
    const location = response.headers.get("location");
    if (!REDIRECTS.has(response.status) || location === null || request.redirect === "manual") {
      return Object.defineProperty(response, "url", { value: url.href });
    }
    if (request.redirect === "error" || redirects === REDIRECTS_MAX) throw failed(new Error("redirected"));
    if (response.status < 307) [method, body] = ["GET", undefined];
    url = new URL(location, url);
  }
}

/** The `dispatch` of Node's global dispatcher, as far as `outgoingPost` uses it. */
export function virtualDispatch(
  {
    origin,
    path,
    ...request
  }: { origin: string; path: string; method: string; headers: Record<string, string>; body: string },
  handler: Handler,
): boolean {
  const aborting = new AbortController();
  const url = new URL(origin + path);
  const head = { ...request, headers: { ...request.headers, host: url.host }, signal: aborting.signal };
  handler.onRequestStart?.(aborting);
  exchange(url, head, Buffer.from(request.body)).then(
    ({ status, headers }) => {
      handler.onResponseStart?.(aborting, status, Object.fromEntries(headers));
      handler.onResponseEnd?.();
    },
    (error: unknown) => handler.onResponseError?.(aborting, error),
  );
  return true;
}

interface Head {
  readonly method: string;
  readonly headers: Record<string, string>;
  readonly signal: AbortSignal | null | undefined;
}

function exchange(url: URL, { method, headers, signal }: Head, body: Buffer | undefined): Promise<Response> {
  return new Promise((resolve, reject) => {
    const port = url.port || (url.protocol === "https:" ? 443 : 80);
    const path = url.pathname + url.search;
    const fail = (error: Error): void => reject(signal?.aborted === true ? signal.reason : failed(error));
    const outgoing = httpRequest(
      { host: url.hostname, port, path, method, headers, agent: false },
      (answer) => {
        const parts: Buffer[] = [];
        answer.on("data", (part: Buffer) => parts.push(part));
        answer.on("error", fail).on("end", () => resolve(responseOf(answer, Buffer.concat(parts))));
      },
    );
    signal?.addEventListener("abort", () => outgoing.destroy(new Error("aborted")), { once: true });
    outgoing.on("error", fail).end(body);
  });
}

function responseOf({ statusCode: status = 0, rawHeaders }: IncomingMessage, body: Buffer): Response {
  const headers = new Headers();
  for (let at = 0; at < rawHeaders.length; at += 2) headers.append(rawHeaders[at]!, rawHeaders[at + 1]!);
  return new Response(WITHOUT_BODY.has(status) ? null : new Uint8Array(body), { status, headers });
}

const failed = (cause: Error): TypeError => new TypeError("fetch failed", { cause });
