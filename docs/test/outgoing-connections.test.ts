import { readFileSync } from "node:fs";
import { parseSync, Visitor } from "oxc-parser";
import { expect, test } from "vitest";
import { repositoryFiles } from "../../apps/framework/tools/fork/repository-files.ts";

/** Code for browsers alone, for tests, and applications' own code, whose global `fetch` the node guards. */
const ELSEWHERE = /(^|\/)(test|testing|page|examples)\/|^loadtest\//;
const THE_PLACE = "gateway/client/requests/outgoing.ts";

/** Libraries that open connections, the files that may load each, and what those set against a dead connection. */
const LIBRARIES: Readonly<Record<string, Readonly<Record<string, RegExp>>>> = {
  "@aws-sdk/client-s3": { "s3-store.ts": /socketTimeout/ },
  nodemailer: { "smtp-mailer.ts": /idleTimeout/ },
  "node:http2": {},
  "node:https": {},
  undici: {},
  ws: {},
};
/** Calls that open connections unless they are given `outgoingFetch`. */
const CLIENT_MAKERS = /\b(new Stripe|discovery)\(/;

function detoursIn(path: string, source: string): string[] {
  const name = path.split("/").at(-1)!;
  const found = [...source.matchAll(/^import (?!type )[^;]*from "([^"]+)";/gm)]
    .map(([, library]) => library!)
    .filter((library) => library in LIBRARIES && LIBRARIES[library]![name]?.test(source) !== true);
  if (CLIENT_MAKERS.test(source) && !source.includes("outgoingFetch")) {
    found.push("a library's own HTTP client");
  }
  if (/\bhttp\.(request|get)\(/.test(source) && name !== "passed-requests.ts") {
    found.push("node:http"); // That file reaches only its own node, on the loopback address.
  }
  if (/\b(fetch|WebSocket|EventSource)\(/.test(source)) {
    const check = ({ callee }: { callee: { start: number; end: number } }): void =>
      void found.push(
        ...(/^(globalThis\.)?(fetch|WebSocket|EventSource)$/
          .exec(source.slice(callee.start, callee.end))
          ?.slice(2) ?? []),
      );
    new Visitor({ CallExpression: check, NewExpression: check }).visit(parseSync(path, source).program);
  }
  return found.map((what) => `${path} uses ${what}: see ${THE_PLACE}`);
}

test("every outgoing request and WebSocket begins in one place", () => {
  const paths = repositoryFiles(".", "*.ts").filter((path) => !ELSEWHERE.test(path) && path !== THE_PLACE);
  expect(paths.length).toBeGreaterThan(300);
  expect(paths.flatMap((path) => detoursIn(path, readFileSync(path, "utf8")))).toEqual([]);
});

test.each([
  "await fetch(url);",
  "globalThis.fetch(url);",
  "new WebSocket(url);",
  "http.get(url);",
  "new Stripe(key);",
  'import { request } from "node:https";',
  'import { createTransport } from "nodemailer";',
])("%j goes round that place", (source) => {
  expect(detoursIn("file.ts", source)).toHaveLength(1);
});
