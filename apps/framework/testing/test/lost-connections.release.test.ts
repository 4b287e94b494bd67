import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { getCACertificates, setDefaultCACertificates } from "node:tls";
import { HttpClient, LockstepClient } from "@lockstep/gateway/client";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { build } from "rolldown";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { launchChromium } from "../processes/chromium.ts";
import { ClusterProcesses } from "../processes/cluster-processes.ts";
import { ForgetfulRouter } from "../processes/forgetful-router.ts";
import { LoadBalancer } from "../processes/load-balancer.ts";
import { nodeProgram } from "../processes/node-program.ts";
import { Program, stopProcesses } from "../processes/program.ts";
import { application } from "../ticker/application.ts";
import { pause, until } from "../until.ts";

const NOTE = { desk: 1, times: 1, text: "" };
/** A client's first write begins the TLS handshake, and the second ends it. */
const FIRST_WRITE_AFTER_HELLO = 2;

const trusted = getCACertificates();
let cluster: ClusterProcesses;
let site: LoadBalancer;
let credentials: { key: string; secret: string };

beforeAll(async () => {
  cluster = await ClusterProcesses.start(1, {
    application,
    program: nodeProgram("apps/framework/testing/dist/ticker/main.js"),
    args: ["--trust-proxy", "127.0.0.1"],
    inProcess: "all",
  });
  site = await LoadBalancer.start("haproxy", Array<string>(3).fill(cluster.urlOf(1)));
  await cluster.command(1, "access/create-principal", { principalId: 7, name: "Bot", roles: ["operator"] });
  const { body } = await cluster.command(1, "keys", { principalId: 7 });
  credentials = { key: body["keyId"] as string, secret: body["secret"] as string };
});
afterAll(async () => {
  setDefaultCACertificates(trusted);
  await stopProcesses();
});

async function routeTo({
  url,
  certificatePath,
}: LoadBalancer): Promise<{ router: ForgetfulRouter; urls: string }> {
  setDefaultCACertificates([readFileSync(certificatePath, "utf8")]);
  const router = await ForgetfulRouter.start(Number(new URL(url).port));
  onTestFinished(() => router.close());
  return { router, urls: `https://127.0.0.1:${router.port}` };
}

async function expectBack(client: string, work: () => Promise<unknown>, secondsMax = 10): Promise<void> {
  const beganMs = performance.now();
  await work();
  const seconds = (performance.now() - beganMs) / 1_000;
  console.log(`${client}: back after ${seconds.toFixed(2)} s`);
  expect(seconds).toBeLessThan(secondsMax);
}

/** Loses one connection in the middle of its request. @param nth counts from the next one */
function loseRequest(router: ForgetfulRouter, nth = 1): void {
  const lost = router.connectionCount + nth;
  router.onWrite = (connection, write) => {
    if (connection === lost && write === FIRST_WRITE_AFTER_HELLO) {
      router.forget();
    }
  };
}

test("LockstepClient is back soon after a silent loss", async () => {
  const { router, urls } = await routeTo(site);
  const client = new LockstepClient({ urls, ...credentials });
  onTestFinished(() => client.close());
  await client.ping();
  router.forget();
  await expectBack("LockstepClient", () => client.command("ticker.note" as never, NOTE as never));
});

test("so is one in a browser, which has loaded its page over HTTP/2", async () => {
  const { router, urls } = await routeTo(site);
  const input = join(repositoryRoot, "gateway/dist/client/index.js");
  const output = { format: "iife", name: "lockstep", codeSplitting: false } as const;
  const [{ code }] = (await build({ input, write: false, output })).output;
  const browser = await launchChromium("--ignore-certificate-errors");
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ bypassCSP: true });
  await page.goto(`${urls}/livez`);
  expect(await page.evaluate("performance.getEntriesByType('navigation')[0].nextHopProtocol")).toBe("h2");
  await page.addScriptTag({ content: code });
  await page.evaluate(
    `(window.client = new lockstep.LockstepClient(${JSON.stringify({ ...credentials, timeoutMs: 60_000 })})).ping()`,
  );
  router.forget();
  await expectBack("Chromium", () => page.evaluate(`client.command("ticker.note", ${JSON.stringify(NOTE)})`));
});

test("so is HttpClient, between requests and during one", async () => {
  const { router, urls } = await routeTo(site);
  const client = new HttpClient({ urls, ...credentials });
  const note = () => client.command("ticker.note" as never, NOTE as never);
  await Promise.all([note(), note(), note()]);
  router.forget();
  await expectBack("HttpClient, between requests", note);
  loseRequest(router);
  await expectBack("HttpClient, during a request", note);
});

test.each(["looks for the gateway", "asks"])("so is the CLI while it %s, and it ends", async (step) => {
  const { router, urls } = await routeTo(site);
  const environment = {
    NODE_EXTRA_CA_CERTS: site.certificatePath,
    LOCKSTEP_URL: urls,
    LOCKSTEP_KEY: credentials.key,
    LOCKSTEP_SECRET: credentials.secret,
  };
  const run = (): Program =>
    new Program("apps/cli/dist/main.js", ["ask", "access.principals"], { environment });
  expect(await run().ended).toMatchObject({ code: 0 });
  const count = router.connectionCount;
  const nth = step === "asks" ? count : 1;
  loseRequest(router, nth);
  const cli = run();
  await until(() => router.connectionCount >= count + nth);
  await expectBack(`the CLI, while it ${step}`, async () =>
    expect(await cli.ended).toMatchObject({ code: 0 }),
  );
  expect(router.connectionCount).toBe(2 * count + 1);
});

test("so is a webhook between deliveries, and during one after the receiver's 15 seconds", async () => {
  let deliveredCount = 0;
  const receiver = createServer((request, response) => {
    deliveredCount += Number(request.method === "POST");
    response.end();
  });
  await once(receiver.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void receiver.close());
  const receiverUrl = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}`;
  const { router, urls } = await routeTo(
    await LoadBalancer.start("haproxy", Array<string>(3).fill(receiverUrl)),
  );
  await cluster.command(1, "webhooks", { url: urls, channel: "ticker.notes" });
  async function deliver(times = 1): Promise<void> {
    const count = deliveredCount + times;
    await cluster.command(1, "ticker/note", { ...NOTE, times });
    await until(() => deliveredCount >= count, "the delivery");
  }
  await deliver();
  await pause(0.5); // For the receiver's answer.
  router.forget();
  await expectBack("a webhook, between deliveries", deliver);
  await pause(0.5);
  loseRequest(router);
  await expectBack("a webhook, during a delivery", deliver, 20);

  const before = router.connectionCount;
  await deliver(200);
  expect(router.connectionCount - before).toBeLessThan(100); // A backlog keeps its connection.
});
