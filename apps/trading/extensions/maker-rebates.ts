import { defineExtension, table, u32, u53 } from "lockstep";
import { trading } from "lockstep/trading";

/** Rebates in millionths of the notional, from a volume on, in minor units of the quote asset. */
const TIERS = [
  { fromVolume: 100_000_000, rebatePpm: 200 },
  { fromVolume: 10_000_000, rebatePpm: 100 },
];

export const makerRebates = defineExtension(trading, {
  name: "maker-rebates",
  doc: "Pays makers a rebate that grows with their volume.",
  module: import.meta.url,
  state: { makers: table(u32("the account"), { volume: u53("notional of its maker fills") }) },
  events: { TierReached: { fields: { rebatePpm: u32("rebate of the tier", "millionths") } } },
  access: { events: "everyone" },

  fee({ accountId, liquidity, notional }, { state }) {
    if (liquidity === "taker") return; // The fee stays as it is.
    const tier = tierOf(state.makers.get(accountId)?.volume ?? 0);
    if (tier !== undefined) return -Math.floor((notional * tier.rebatePpm) / 1_000_000);
  },

  afterTrade({ maker, taker, notional }, { state, publish }) {
    if (maker.accountId === taker.accountId) return; // Trading with oneself earns no tier.
    const row = state.makers.get(maker.accountId) ?? state.makers.set(maker.accountId, {});
    const before = tierOf(row.volume);
    row.volume += notional;
    const tier = tierOf(row.volume);
    if (tier !== before) publish("TierReached", { rebatePpm: tier!.rebatePpm });
  },

  afterBust({ maker, taker, notional }, { state }) {
    const row = state.makers.get(maker.accountId);
    if (row === undefined || maker.accountId === taker.accountId) return;
    row.volume = Math.max(0, row.volume - notional);
  },
});

function tierOf(volume: number): (typeof TIERS)[number] | undefined {
  return TIERS.find(({ fromVolume }) => volume >= fromVolume);
}
