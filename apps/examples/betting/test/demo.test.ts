import { START_US } from "@lockstep/cluster/test/state-machine-batches";
import { accepted } from "lockstep";
import { AccountsClient } from "lockstep/accounts";
import { expect, test } from "vitest";
import { MachineChannel } from "../../../framework/host/test/machine-channel.ts";
import { application } from "../application.ts";
import { BettingClient, Side } from "../betting-messages.ts";
import { demo } from "../demo.ts";

test("a new cluster takes a bet at once", async () => {
  const channel = new MachineChannel(application);
  expect(await demo.isThere(channel)).toBe(false);
  await demo.fill(channel, START_US);
  expect(await demo.isThere(channel)).toBe(true);
  const bet = { marketId: 1, accountId: 2, runner: 1, side: Side.Back, odds: 300, stake: 1000 };
  expect(await new BettingClient(channel).placeBet(bet)).toMatchObject({ matched: 0, offered: 1000 });
});

test("a log with an asset of its own is left alone", async () => {
  const channel = new MachineChannel(application);
  accepted(await new AccountsClient(channel).createAsset({ code: "USD", decimals: 2 }));
  expect(await demo.isThere(channel)).toBe(true);
});
