import { accepted, type Demo, DEVELOPER_PRINCIPAL_ID } from "lockstep";
import { AccountsClient } from "lockstep/accounts";
import type { ClientChannel } from "lockstep/contract";
import { BettingClient } from "./betting-messages.ts";

const CURRENCY = "EUR";
const DEPOSIT = 1_000_00;
const DAY_US = 24 * 3_600 * 1_000_000;

/** Demo data: money and a race, so that a new cluster accepts bets at once. */
export const demo: Demo = { isThere, fill };

/** True if the race exists, or the log has assets of its own. */
async function isThere(channel: ClientChannel): Promise<boolean> {
  const race = await new BettingClient(channel).market({ marketId: 1 });
  if (race.template !== "Rejected") return true;
  const { assets } = accepted(await new AccountsClient(channel).assets({}));
  return assets.some(({ code }) => code !== CURRENCY);
}

/** Account 1 receives the commission; the developer bets with accounts 2 and 3. */
async function fill(channel: ClientChannel, nowUs: number): Promise<void> {
  const accounts = new AccountsClient(channel);
  const { assetId } = accepted(await accounts.createAsset({ code: CURRENCY, decimals: 2 }));
  const open = async (): Promise<number> =>
    accepted(await accounts.openAccount({ ownerPrincipalId: DEVELOPER_PRINCIPAL_ID })).accountId;
  const feeAccountId = await open();
  for (const accountId of [await open(), await open()]) {
    accepted(await accounts.deposit({ accountId, assetId, amount: DEPOSIT }));
  }
  accepted(
    await new BettingClient(channel).createMarket({
      assetId,
      feeAccountId,
      commissionPpm: 50_000,
      startsAtUs: nowUs + DAY_US,
      name: "The Derby",
      runners: ["Rosinante", "Pegasus", "Bucephalus"].map((runnerName) => ({ runnerName })),
    }),
  );
}
