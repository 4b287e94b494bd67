import type { exchange as contract, Market } from "@lockstep/trading/client";
import { RejectedError } from "@lockstep/gateway/problem";
import { ANONYMOUS } from "@lockstep/gateway/requests/gateway-cluster";
import type { Exchange } from "../exchange.ts";
import { BinanceError, combinationInvalid } from "../requests/binance-error.ts";
import type { BinanceRequest } from "../requests/binance-request.ts";
import type { Symbols } from "./symbols.ts";

export type WantedSymbol = readonly [symbol: string, market: Market];

/** Binance's names for the phases of a market. Auctions have none of their own. */
const STATUSES: Readonly<Record<contract.MarketPhase, SymbolStatus>> = {
  open: "TRADING",
  limitOnly: "TRADING",
  postOnly: "TRADING",
  closed: "BREAK",
  halted: "HALT",
  preOpen: "BREAK",
  openingAuction: "BREAK",
  closingAuction: "BREAK",
  auction: "BREAK",
};

type SymbolStatus = keyof typeof SYMBOL_STATUSES;
const SYMBOL_STATUSES = { TRADING: "TRADING", HALT: "HALT", BREAK: "BREAK" } as const;

export async function statusOf(exchange: Exchange, { marketId }: Market): Promise<SymbolStatus> {
  try {
    return STATUSES[(await exchange.query(ANONYMOUS, "exchange.market", { marketId })).phase];
  } catch (error) {
    // The list of markets is up to a second old, so it may have one that was just delisted.
    if (error instanceof RejectedError && error.code === "UNKNOWN_MARKET") return "BREAK";
    throw error;
  }
}

/**
 * Reads `symbol`, `symbols` and `symbolStatus`.
 * @returns the markets of the request; all of them if it names none
 * @throws BinanceError also if the market that `symbol` names has another status
 */
export async function wantedSymbols({
  exchange,
  parameters,
}: BinanceRequest): Promise<readonly WantedSymbol[]> {
  const one = parameters.text("symbol");
  const several = parameters.list("symbols");
  if (one !== undefined && several !== undefined) throw combinationInvalid();
  const status = parameters.choice("symbolStatus", SYMBOL_STATUSES, INVALID_STATUS);
  const found = named(await exchange.symbols(), several ?? (one === undefined ? undefined : [one]));
  if (status === undefined) return found;
  const statuses = await Promise.all(found.map(([, market]) => statusOf(exchange, market)));
  const matching = found.filter((_wanted, nth) => statuses[nth] === status);
  if (one !== undefined && matching.length === 0) throw OTHER_STATUS;
  return matching;
}

const INVALID_STATUS = new BinanceError(-1122, "Invalid symbolStatus.");
const OTHER_STATUS = new BinanceError(
  -1220,
  "The symbol's status does not match the requested symbolStatus.",
);

function named(symbols: Symbols, names: readonly string[] | undefined): readonly WantedSymbol[] {
  if (names === undefined) return [...symbols.all];
  const wanted = names.map((name) => name.toUpperCase());
  if (new Set(wanted).size < wanted.length) {
    throw new BinanceError(-1151, "Symbol is present multiple times in the list.");
  }
  return wanted.map((name) => [name, symbols.market(name)]);
}
