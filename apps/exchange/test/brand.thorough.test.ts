import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { freePorts } from "@lockstep/cluster/transport/free-ports";
import type { Application } from "@lockstep/host/application";
import { answerWhileStarting } from "@lockstep/host/node/start-page";
import type { NodeOptions } from "@lockstep/host/node/options/options";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { TestMailServer } from "@lockstep/test-kit/providers/mail-server";
import { until } from "@lockstep/test-kit/until";
import { builtPage } from "@lockstep/web/page-assets";
import { buildPage } from "@lockstep/web/page-build";
import type { FastifyInstance } from "fastify";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { application as counter } from "../../examples/counter/counter.ts";
import { startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { PNG } from "../../theatre/test/sample-pictures.ts";
import { application } from "../application.ts";

/** Markup, and what `String.replace` takes for a pattern. */
const NAME = "Acme </title><i>$& Co";
const ESCAPED = /Acme (&lt;|&#60;)\/title(&gt;|&#62;).{4,6}i.{4,6}\$(&amp;|&#38;) Co/;
/** The word itself; `X-Lockstep-Key`, `LockstepClient` and the command `lockstep` are released names. */
const OUR_NAME = /(?<!X-)\bLockstep\b(?!-).{0,60}/g;
/** They are about Lockstep. */
const OUR_PAGES = /^\/(manual|licenses)/;
const headers = { "x-lockstep-key": "dev", accept: "text/html" };

beforeAll(buildPage);

/** Starts a node with a brand. @returns its gateway, and the paths that it serves without a parameter */
async function start(
  base: Application,
  options: Partial<NodeOptions> = {},
): Promise<{ app: FastifyInstance; paths: string[] }> {
  const logo = join(makeDirectory(), "logo.png");
  writeFileSync(logo, PNG);
  const paths = ["/docs/", "/docs/openapi.json", "/docs/asyncapi.json"];
  const watch = (message: unknown): void =>
    void (message as { fastify: FastifyInstance }).fastify.addHook("onRoute", ({ method, url }) => {
      if (method === "GET" && !/[:*]/.test(url) && !OUR_PAGES.test(url)) paths.push(url);
    });
  subscribe("fastify.initialization", watch);
  const node = await startNodeInProcess({ ...base, brand: { name: NAME, logo, colour: "#0a7452" } }, options);
  unsubscribe("fastify.initialization", watch);
  onTestFinished(() => node.stop());
  return { app: node.gateway.app, paths };
}

test.each([
  ["both products", application, () => ({})],
  ["the public site", application, () => ({ site: makeDirectory() })],
  ["a service with a generated UI", counter, () => ({})],
])("every page and document of %s bears the brand's name as text, and not ours", async (_, base, options) => {
  const { app, paths } = await start(base, options());
  const titled: string[] = [];
  for (const url of paths) {
    const { body } = await app.inject({ url, headers });
    expect(body.match(OUR_NAME), url).toBeNull();
    const title = /^<!doctype html>[^]*?<title>([^]*?)<\/title>/i.exec(body.trim())?.[1];
    if (title === undefined) continue;
    expect(title, url).toMatch(ESCAPED);
    expect(body, url).not.toContain(NAME);
    titled.push(url);
  }
  expect(titled).toEqual(expect.arrayContaining(["/", "/docs/"]));
  for (const url of ["/docs/openapi.json", "/docs/asyncapi.json"]) {
    expect((await app.inject(url)).json()).toMatchObject({ info: { title: NAME } });
  }
  const [, icon] = /<link rel="icon" href="([^"]+)"/.exec((await app.inject("/")).body)!;
  expect((await app.inject(icon)).rawPayload).toEqual(PNG);
  expect((await app.inject("/")).body).toContain("#0a7452");
});

test("no script or style of the web UI has our name", () => {
  const files = readdirSync(join(builtPage, "assets")).filter((name) => /\.(js|css)$/.test(name));
  expect(files.length).toBeGreaterThan(20);
  const texts = files.map((name) => readFileSync(join(builtPage, "assets", name), "utf8"));
  expect(texts.flatMap((text) => text.match(OUR_NAME) ?? [])).toEqual([]);
});

test("emails and passkeys bear the brand's name", async () => {
  const server = await TestMailServer.start();
  onTestFinished(() => server.stop());
  let mailer: FastifyInstance["mailer"];
  const plugins = [...application.plugins!, async (app: FastifyInstance) => void (mailer = app.mailer)];
  const { app } = await start(
    { ...application, plugins },
    { mail: `smtp://127.0.0.1:${server.port}`, mailFrom: "hello@acme.example" },
  );
  const post = (url: string, payload: object) => app.inject({ method: "POST", url, payload });
  await mailer!.send({ to: "ann@example.org", subject: "From an effect", text: "" });
  await post("/v1/session/code", { mail: "ann@example.org", name: "Ann", isSignUp: true });
  await until(() => server.received.length === 2, "both emails are sent");
  for (const { text } of server.received) {
    expect(text).toContain(`From: "${NAME}" <hello@acme.example>`);
    expect(text.match(OUR_NAME)).toBeNull();
  }
  expect(server.received[1].text).toContain(`Subject: ${NAME}: your sign-in code`);
  expect((await post("/v1/session/new-passkey-challenge", { name: "Ann" })).json()).toMatchObject({
    rp: { name: NAME },
  });
});

test("the page of a node that is starting bears the brand's name", async () => {
  const [port] = await freePorts(1);
  onTestFinished(answerWhileStarting("127.0.0.1", port, 0, NAME));
  const read = async (): Promise<string> => (await fetch(`http://127.0.0.1:${port}`, { headers })).text();
  await expect.poll(read).toMatch(ESCAPED);
  expect((await read()).match(OUR_NAME)).toBeNull();
});

test("a site's own name and colour override the brand's", async () => {
  const site = makeDirectory();
  writeFileSync(join(site, "site.json"), JSON.stringify({ name: "Small Stage", colour: "#123456" }));
  const { app } = await start(application, { site });
  const { body } = await app.inject("/");
  expect(body).toContain("<title>Small Stage</title>");
  expect(body).toContain("--house: #123456");
});
