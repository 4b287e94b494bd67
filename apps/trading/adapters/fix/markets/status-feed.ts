import {
  type exchange,
  inDecimals,
  type LockstepClient,
  type LockstepError,
  type Market,
} from "@lockstep/trading/client";
import type { Field } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import { unlessUnanswered } from "../orders/refusals.ts";

export interface StatusOptions {
  readonly client: LockstepClient;
  /** The market that has the symbol now. */
  readonly market: Market;
  /** Sends a SecurityStatus with this SecurityTradingStatus and Text. */
  readonly send: (status: string, text: string, more?: readonly Field[]) => void;
  readonly onError: (error: Error) => void;
}

type Phase = exchange.MarketPhase | "delisted";

const TRADING_STATUS: Readonly<Record<Phase, string>> = {
  open: "17",
  limitOnly: "17",
  postOnly: "17",
  closed: "18",
  delisted: "18",
  halted: "2",
  preOpen: "21",
  openingAuction: "22",
  closingAuction: "22",
  auction: "22",
};
const POLL_MS = 1_000;

/** Sends a market's phase and last price once. */
export async function tellStatus(options: StatusOptions): Promise<void> {
  const { phase, last } = await readStatus(options);
  options.send(TRADING_STATUS[phase], phase, last);
}

/** Sends a symbol's phase and last price, and then each phase that the feed tells. */
export function followStatus(options: StatusOptions): { close(): void } {
  const { client, market, send, onError } = options;
  let stream: { close(): void } | undefined;
  let told: Phase | undefined;
  let isClosed = false;
  const follow = async (): Promise<void> => {
    const status = await readStatus(options);
    if (isClosed) return;
    const tell = ({ phase }: { readonly phase: Phase }): void => {
      if (phase !== told) send(TRADING_STATUS[phase], phase, told === undefined ? status.last : []);
      told = phase;
    };
    // During a rolling upgrade, the session may be on a node without this channel.
    const poll = (error: LockstepError): void => {
      if (error.code !== "UNKNOWN_CHANNEL") return onError(error);
      tell(status);
      setTimeout(() => void (isClosed || follow().catch(onError)), POLL_MS).unref();
    };
    stream = client.feed(
      { channel: "markets", symbols: [market.symbol] },
      { onSnapshot: tell, onUpdate: tell, onDelisted: () => tell({ phase: "delisted" }), onError: poll },
    );
  };
  follow().catch(onError);
  return {
    close() {
      isClosed = true;
      stream?.close();
    },
  };
}

async function readStatus({ client, market }: StatusOptions): Promise<{ phase: Phase; last: Field[] }> {
  // By symbol, which may have passed to another market.
  const state = await inDecimals(client)
    .query("exchange.market", { market: market.symbol })
    .catch(unlessUnanswered);
  if (state === undefined) return { phase: "delisted", last: [] };
  return { phase: state.phase, last: state.lastPriceTicks === 0 ? [] : [[Tag.LastPx, state.lastPrice]] };
}
