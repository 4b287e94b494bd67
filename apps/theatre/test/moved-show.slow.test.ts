import { setTimeout as delay } from "node:timers/promises";
import { firstOfFreePorts } from "@lockstep/test-kit/processes/node-network";
import { request } from "@lockstep/test-kit/processes/node-request";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterAll, expect, test } from "vitest";
import { TestMailServer } from "@lockstep/test-kit/providers/mail-server";
import { startApplication } from "@lockstep/test-kit/processes/node-start";
import { LockstepClient } from "../client/index.ts";

/** The service makes 250 emails at a time, so this takes two portions. `GUESTS=2000` fills the hall. */
const GUEST_COUNT = Number(process.env["GUESTS"] ?? 300);
/** A measurement has the default election timeout; among other tests, the machine alone would cause elections. */
const ELECTIONS = process.env["GUESTS"] === undefined ? [] : ["--election-timeout-ms=500"];
const BUYERS_AT_A_TIME = 8;
const showId = 90;
const DAY_US = 86_400_000_000;

afterAll(stopProcesses);

/** Sells a seat to each guest. They leave their addresses afterwards, so the purchase itself sends no email. */
async function sellOut(client: LockstepClient): Promise<void> {
  const { assetId, payeeAccountId } = await client.query("ticketing.show", { showId: 1 });
  await client.command("ticketing.build-chart", { chartId: 90, name: "Arena", plan: "Stalls\nA-T: 1-100" });
  const terms = { name: "Othello", startsAt: Date.now() * 1_000 + 30 * DAY_US, accountSeatsMax: 4 };
  const prices = [{ category: 1, price: 4_500 }];
  await client.command("ticketing.create-show", {
    showId,
    chartId: 90,
    assetId,
    payeeAccountId,
    prices,
    ...terms,
  });
  const buyers = Array.from({ length: BUYERS_AT_A_TIME }, async (_, first) => {
    for (let seat = first; seat < GUEST_COUNT; seat += BUYERS_AT_A_TIME) {
      const { accountId } = await client.command("accounts.open-account", { ownerPrincipalId: 1_000 + seat });
      const { holdId } = await client.command("ticketing.hold-seats", {
        showId,
        accountId,
        seats: [{ seat }],
      });
      await client.command("ticketing.sell-hold", { holdId, guestName: "" });
      await client.command("ticketing.store-contact", {
        accountId,
        name: "Guest",
        mail: `guest${seat}@example.org`,
      });
    }
  });
  await Promise.all(buyers);
}

/** Reads the longest delay of a node's event loop since the last reading. */
async function longestTurnMs(url: string): Promise<number> {
  const metrics = await (await fetch(`${url}/metrics`)).text();
  return 1_000 * Number(/^nodejs_eventloop_lag_max_seconds\S* (\S+)$/m.exec(metrics)![1]);
}

test(
  "the guests of a moved show get their tickets once, without an election",
  { timeout: 1_800_000 },
  async () => {
    const server = await TestMailServer.start();
    const [gateway, native, peer] = await firstOfFreePorts(3, 3);
    const ports = ["--port", `${gateway}`, "--client-port", `${native}`, "--peer-port", `${peer}`];
    const mail = ["--mail", `smtp://127.0.0.1:${server.port}`, "--mail-from", "tickets@theatre.example"];
    const site = ["--data", makeDirectory(), "--site", makeDirectory()];
    const program = await startApplication("apps/theatre/dist/main.js", [
      ...site,
      ...mail,
      ...ports,
      ...ELECTIONS,
    ]);
    const urls = [0, 1, 2].map((nth) => `http://127.0.0.1:${gateway! + nth}`);
    const client = new LockstepClient({ urls, key: "dev" });
    await sellOut(client);
    const leadership = async (): Promise<{ leaderId: number; term: number }> => {
      const { leaderId, term } = (await request(`${urls[0]}/v1/cluster`, {})).body as unknown as Record<
        string,
        number
      >;
      return { leaderId: leaderId!, term: term! };
    };
    const before = await leadership();
    const leader = urls[before.leaderId - 1]!;
    await longestTurnMs(leader);

    const begunMs = performance.now();
    await client.command("ticketing.change-show", { showId, startsAt: Date.now() * 1_000 + 40 * DAY_US });
    let longestMs = 0;
    do {
      await delay(1_000);
      longestMs = Math.max(longestMs, await longestTurnMs(leader));
    } while ((await client.query("ticketing.mails", {})).waitingCount > 0);
    const seconds = Math.round((performance.now() - begunMs) / 1_000);
    console.log(
      `${server.received.length} emails in ${seconds} s; longest turn of the leader: ${Math.round(longestMs)} ms`,
    );

    const withTickets = server.received.filter(({ text }) => text.includes("filename=tickets.pdf"));
    expect(new Set(withTickets.flatMap(({ to }) => to)).size).toBe(GUEST_COUNT);
    expect(server.received).toHaveLength(GUEST_COUNT);
    expect(before.term).toBeGreaterThan(0);
    expect(await leadership()).toEqual(before);
    client.close();
    await program.stop();
    await server.stop();
  },
);
