import { setTimeout as delay } from "node:timers/promises";
import { LockstepClient } from "../client/index.ts";
import { firstOfFreePorts } from "@lockstep/test-kit/processes/node-network";
import { request } from "@lockstep/test-kit/processes/node-request";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { afterAll, expect, test } from "vitest";
import { TestMailServer } from "@lockstep/test-kit/providers/mail-server";
import { startApplication } from "@lockstep/test-kit/processes/node-start";

afterAll(stopProcesses);

test("a guest's tickets come once, although the leader is killed before the mail server takes them", async () => {
  const server = await TestMailServer.start();
  const [gateway, native, peer] = await firstOfFreePorts(3, 3);
  const ports = ["--port", `${gateway}`, "--client-port", `${native}`, "--peer-port", `${peer}`];
  const mail = ["--mail", `smtp://127.0.0.1:${server.port}`, "--mail-from", "tickets@theatre.example"];
  const site = ["--data", makeDirectory(), "--site", makeDirectory()];
  const program = await startApplication("apps/theatre/dist/main.js", [
    ...site,
    ...mail,
    ...ports,
    "--no-history",
  ]);
  const urls = [0, 1, 2].map((nth) => `http://127.0.0.1:${gateway! + nth}`);
  const client = new LockstepClient({ urls, key: "dev" });

  server.isBusy = true;
  const { accountId } = await client.command("accounts.open-account", { ownerPrincipalId: 1 });
  await client.command("accounts.deposit", { accountId, assetId: 1, amount: 100_000 });
  await client.command("ticketing.store-contact", { accountId, name: "Ann Lee", mail: "ann@example.org" });
  const wish = { showId: 1, accountId, seats: [{ seat: 20 }, { seat: 21 }] };
  const { holdId } = await client.command("ticketing.hold-seats", wish);
  await client.command("ticketing.buy-hold", { holdId });
  await until(() => server.attemptCount > 0, "the leader tries to send the mail");

  const { leaderId } = (await request(`${urls[0]}/v1/cluster`, {})).body as unknown as { leaderId: number };
  const headers = { "x-lockstep-key": "dev" };
  const other = urls[leaderId % 3]!;
  await request(`${other}/v1/cluster/nodes/${leaderId}/kill`, { method: "POST", headers });
  server.isBusy = false;
  await until(() => server.received.length > 0, "the next leader sends the mail");
  expect(server.received[0]).toMatchObject({ to: ["ann@example.org"], from: "tickets@theatre.example" });
  expect(server.received[0]!.text).toContain("filename=tickets.pdf");

  let waitingCount = 1;
  while (waitingCount > 0) {
    await delay(100);
    ({ waitingCount } = await client.query("ticketing.mails", {}));
  }
  expect(server.received).toHaveLength(1);
  client.close();
  await program.stop();
  await server.stop();
});
