import { key, number, oneOf, type StateOf, StoredEntity, type StoredIn } from "lockstep/contract";
import { Side } from "./betting-messages.ts";

/** Bets that wait for others; `offered` is the part that is left. */
export const offers = new StoredEntity("offer", {
  betId: key,
  accountId: number,
  runner: number,
  side: oneOf<Side>(),
  odds: number,
  offered: number,
});
export type Bet = StoredIn<typeof offers>;

/** Two bets against each other, at the odds of the older one. */
const matchFields = { runner: number, backerId: number, layerId: number, odds: number, stake: number };
export const matches = new StoredEntity("match", { nth: key, ...matchFields });
export type Match = Readonly<StateOf<typeof matchFields>>;

/** Amount that a layer may have to pay. It is whole, because stakes are multiples of 100. */
export function liability(odds: number, stake: number): number {
  return (stake / 100) * (odds - 100);
}

/** Amount that an open bet holds: the stake of a backer, the liability of a layer. */
export function heldFor(side: Side, odds: number, stake: number): number {
  return side === Side.Back ? stake : liability(odds, stake);
}

/**
 * Sorts offers by their value for the other side: a backer wants high odds, a layer low ones; older offers come first.
 */
export function inOrderOfOffer(a: Bet, b: Bet): number {
  const better = a.side === Side.Lay ? b.odds - a.odds : a.odds - b.odds;
  return a.runner - b.runner || a.side - b.side || better || a.betId - b.betId;
}

/** Lists the offers that a bet can take, best first. */
export function takeable(bet: Bet, offers: Iterable<Bet>): Bet[] {
  const { runner, side, odds } = bet;
  const isGoodEnough = (offer: Bet): boolean =>
    side === Side.Back ? offer.odds >= odds : offer.odds <= odds;
  return [...offers]
    .filter((offer) => offer.runner === runner && offer.side !== side && isGoodEnough(offer))
    .sort(inOrderOfOffer);
}

/** Matches a bet with offers; `offered` of both keeps the unmatched part. */
export function take(bet: Bet, offers: Iterable<Bet>): Match[] {
  const matches: Match[] = [];
  for (const offer of takeable(bet, offers)) {
    if (bet.offered === 0) break;
    const stake = Math.min(bet.offered, offer.offered);
    const [back, lay] = bet.side === Side.Back ? [bet, offer] : [offer, bet];
    const { runner, odds } = offer;
    matches.push({ runner, backerId: back.accountId, layerId: lay.accountId, odds, stake });
    bet.offered -= stake;
    offer.offered -= stake;
  }
  return matches;
}

/** Sums up each account's profit or loss if this runner wins, in the order of accounts. */
export function profits(matches: readonly Match[], winner: number): Map<number, number> {
  const found = new Map<number, number>();
  const add = (accountId: number, amount: number): void => {
    found.set(accountId, (found.get(accountId) ?? 0) + amount);
  };
  for (const { runner, backerId, layerId, odds, stake } of matches) {
    const toBacker = runner === winner ? liability(odds, stake) : -stake;
    add(backerId, toBacker);
    add(layerId, -toBacker);
  }
  return new Map([...found].sort(([a], [b]) => a - b));
}
