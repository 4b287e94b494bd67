import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { type Api, HttpClient, LockstepClient } from "@lockstep/gateway/client";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { application } from "../../../examples/appointments/appointments.ts";
import { EmailOutbox } from "../features/email/outbox.ts";

const DAY_MS = 86_400_000;

afterEach(stopProcesses);

/** Starts a provider of text messages that never answers the first request. */
async function provider(): Promise<{ key: unknown; body: string }[]> {
  const calls: { key: unknown; body: string }[] = [];
  const server = createServer((request, response) => {
    void request.toArray().then((chunks) => {
      if (calls.push({ key: request.headers["idempotency-key"], body: chunks.join("") }) > 1) response.end();
    });
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  vi.stubEnv("SMS_URL", `http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    server.closeAllConnections();
    server.close();
  });
  return calls;
}

/** Sends requests with the cookies of earlier answers. */
function browser(): (url: string, path: string, body?: object) => Promise<Response> {
  const cookies = new Map<string, string>();
  return async (url, path, body) => {
    const headers = {
      "content-type": "application/json",
      origin: url,
      cookie: [...cookies.values()].join("; "),
    };
    const response = await fetch(`${url}/v1/${path}`, {
      headers,
      ...(body && { method: "POST", body: JSON.stringify(body) }),
    });
    for (const line of response.headers.getSetCookie()) cookies.set(line.split("=")[0]!, line.split(";")[0]!);
    return response;
  };
}

test("the appointment service runs in production on three nodes, and reminds a patient through a killed leader", async () => {
  const calls = await provider();
  const cluster = await ClusterProcesses.start(3, {
    application,
    args: ["--production"],
    inProcess: [2, 3],
  });
  const leader = await cluster.makeLeader(1);
  const urls = cluster.nodeIds.map((nodeId) => cluster.urlOf(nodeId));
  const url = cluster.urlOf(leader);
  expect((await cluster.rawQuery(leader, "appointments/upcoming")).status).toBe(401);

  const keyOf = async (...words: string[]): Promise<{ key: string; secret: string }> => {
    const native = ["--client", cluster.addressOf(leader), "--data", cluster.directoryOf(leader)];
    const file = join(makeDirectory(), "api.key");
    const { stderr } = await lockstep(...native, "create-key", ...words, "--out", file);
    expect(stderr).toBe("");
    const [, key, , secret] = readFileSync(file, "utf8").split(/\s+/);
    return { key: key!, secret: secret! };
  };
  const operator = new HttpClient<Api>({ urls, ...(await keyOf("1")) });
  const annsKey = await keyOf("7", "--name", "Ann", "--roles", "user");
  const bobsKey = await keyOf("8", "--name", "Bob", "--roles", "user");
  await operator.command("access.link-identity", {
    principalId: 7,
    kind: "mail",
    identity: "ann@example.org",
  });

  const ann = browser();
  const outbox = new EmailOutbox(join(cluster.data, "outbox"));
  await ann(url, "session/code", { mail: "ann@example.org" });
  await until(() => outbox.names().length > 0, "the email");
  const code = outbox.read(outbox.names()[0]!)!.text.split(" is your sign-in code")[0];
  expect((await ann(url, "session/mail", { code })).status).toBe(200);

  const heard: string[] = [];
  for (const [name, credentials] of Object.entries({ Ann: annsKey, Bob: bobsKey })) {
    const client = new LockstepClient<Api>({ urls, ...credentials });
    onTestFinished(() => client.close());
    client.subscribe(
      { channel: "appointments.inbox", key: "7", from: "0.0" },
      {
        onEvent: ({ event }) => void heard.push(`${name}: ${String(event)}`),
        onError: ({ code }) => void heard.push(`${name}: ${code}`),
      },
    );
  }
  const booking = { doctor: "Okafor", startsAtUs: (Date.now() + DAY_MS + 1_000) * 1_000, phone: "+15550100" };
  const { appointmentId } = (await (await ann(url, "appointments/book", booking)).json()) as {
    appointmentId: string;
  };
  await until(() => calls.length === 1, "the reminder");

  await cluster.kill(leader);
  const next = cluster.urlOf(await cluster.leader());
  await expect
    .poll(async () => (await ann(next, "appointments/upcoming")).json(), { timeout: 30_000 })
    .toMatchObject({ visits: [{ appointmentId, reminder: "succeeded" }] });
  expect(calls).toEqual([calls[0], calls[0]]);
  expect(calls[0]!.body).toContain("+15550100");
  const bob = new HttpClient<Api>({ urls, ...bobsKey });
  await expect(bob.command("appointments.book", booking)).rejects.toMatchObject({ code: "TAKEN" });
  await ann(next, "appointments/cancel", { appointmentId });
  await expect
    .poll(() => heard.toSorted(), { timeout: 30_000 })
    .toEqual(["Ann: booked", "Ann: cancelled", "Bob: FORBIDDEN"]);

  await cluster.startInProcess(leader);
  await cluster.equalDigests();
});
