import { BUSY_SHOW_ID } from "@lockstep/domain/ticketing/halls/demo-shows";
import type { ApplicationNode } from "@lockstep/host/application-node";
import { Chance } from "@lockstep/host/features/demo/chance";
import { afterEach, beforeEach, expect, test } from "vitest";
import { DEVELOPMENT_KEY, startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { LockstepClient } from "../client/index.ts";
import { Theatregoer } from "../demo/theatregoer.ts";
import { startTheatregoers, theatregoerAccountIds } from "../demo/theatregoers.ts";
import { application } from "../application.ts";

let node: ApplicationNode;
let client: LockstepClient;
beforeEach(async () => {
  node = await startNodeInProcess(application);
  client = new LockstepClient({ urls: node.url, key: DEVELOPMENT_KEY });
});
afterEach(async () => {
  client.close();
  await node.stop();
});

test("the theatregoers sell a part of their own show, and leave a visitor's as it is", async () => {
  const guests = new LockstepClient({ urls: node.url, key: DEVELOPMENT_KEY });
  await startTheatregoers(guests, new Chance(7));
  const soldOf = async (showId: number): Promise<number> =>
    (await client.query("ticketing.show", { showId })).soldCount;
  await expect.poll(() => soldOf(BUSY_SHOW_ID)).toBeGreaterThan(20);
  guests.close();
  expect(await soldOf(1)).toBe(0);
});

test.each([
  [true, /^[a-z]+\.[a-z]+@example\.com$/],
  [false, /^$/],
])("an order has an invented guest, with an address: %s", async (hasAddresses, mail) => {
  const [accountId] = await theatregoerAccountIds(client);
  await client.command("accounts.deposit", { accountId, assetId: 1, amount: 1_000_00 });
  await new Theatregoer(client, new Chance(7), accountId, BUSY_SHOW_ID, hasAddresses).buyAtOnce();
  expect(await client.query("ticketing.order", { orderId: "1" })).toMatchObject({
    name: expect.stringMatching(/^\w+ \w+$/),
    mail: expect.stringMatching(mail),
  });
});

test("in a hall that gets full, tickets come back", async () => {
  const show = { showId: BUSY_SHOW_ID };
  const [accountId] = await theatregoerAccountIds(client);
  await client.command("accounts.deposit", { accountId, assetId: 1, amount: 1_000_000_00 });
  const party = { ...show, accountId, seatCount: 8, together: "section" } as const;
  let { soldCount } = await client.query("ticketing.show", show);
  for (; soldCount <= 0.6 * 482 + 3; soldCount += party.seatCount) {
    const { holdId } = await client.command("ticketing.hold-best-available", party);
    await client.command("ticketing.buy-hold", { holdId });
  }
  const theatregoer = new Theatregoer(client, new Chance(7), accountId, BUSY_SHOW_ID);
  for (let ticket = 1; ticket <= 3; ticket++) {
    await theatregoer.act();
    expect((await client.query("ticketing.show", show)).soldCount).toBe(soldCount - ticket);
  }
});
