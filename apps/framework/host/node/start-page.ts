import type { Server } from "node:http";
import { http } from "@lockstep/gateway/http/node-http";
import { DEFAULT_NAME } from "@lockstep/gateway/brand";
import { escapeHtml } from "@lockstep/gateway/http/html-text";
import { Problem, PROBLEM_MEDIA_TYPE } from "@lockstep/gateway/problem";

/** Duration after which a start counts as long. Such a node waits for other members, for example to repair its log. */
const LONG_START_MS = 2_000;
/** The same behind a load balancer, which tries another node for a write when the port is closed, but not after a 503. */
export const LONG_BALANCED_START_MS = 30_000;

/**
 * Answers at the gateway's address during a long start: `/livez` with 200, so that a supervisor does not kill
 * a node that is being repaired, and everything else with 503. A browser gets a page that reloads itself.
 *
 * @returns a function that closes the server, to be called before the gateway listens there
 */
export function answerWhileStarting(
  host: string,
  port: number,
  afterMs: number = LONG_START_MS,
  name: string = DEFAULT_NAME,
): () => Promise<void> {
  let server: Server | undefined;
  const timer = setTimeout(() => {
    server = http.createServer((request, response) => {
      response.setHeader("connection", "close");
      if (request.url === "/livez") {
        response.setHeader("content-type", "application/json; charset=utf-8").end('{"status":"alive"}');
        return;
      }
      response.statusCode = STARTING.statusCode;
      if (request.headers.accept?.includes("text/html") === true) {
        response.setHeader("content-type", "text/html; charset=utf-8").end(pageOf(name));
        return;
      }
      response.setHeader("content-type", PROBLEM_MEDIA_TYPE).setHeader("retry-after", "1");
      response.end(JSON.stringify(STARTING.body()));
    });
    server.on("error", () => {}); // The gateway reports an address that is in use.
    server.listen(port, host);
  }, afterMs);
  return async () => {
    clearTimeout(timer);
    if (server?.listening !== true) return;
    const closed = new Promise((resolve) => server!.close(resolve));
    server.closeAllConnections();
    await closed;
  };
}

const pageOf = (name: string): string => `<!doctype html>
<meta charset="utf-8"><meta http-equiv="refresh" content="1"><meta name="color-scheme" content="dark light">
<title>${escapeHtml(name)} starts</title>
<style>body { display: grid; place-content: center; height: 90vh; font: 1rem system-ui }</style>
<p>${escapeHtml(name)} starts …
`;

const STARTING = new Problem(
  "NO_LEADER",
  "This node is starting and waits for other members. The request was not applied.",
);
