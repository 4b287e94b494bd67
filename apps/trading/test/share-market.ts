import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { accountsCodecs } from "@lockstep/domain/accounts/accounts-messages";
import { Role } from "@lockstep/domain/contract/context";
import { protocol } from "@lockstep/domain/contract/protocol";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import {
  exchangeCodecs,
  OrderType,
  SelfTradePrevention,
  type Side,
  TimeInForce,
} from "@lockstep/domain/exchange/exchange-messages";
import { exchangeHistoryContract } from "@lockstep/domain/exchange/exchange-history-contract";
import { exchangeHistoryCodecs } from "@lockstep/domain/exchange/exchange-history-messages";
import { fork } from "@lockstep/domain/exchange/fork/fork";
import { positionsContract } from "@lockstep/domain/exchange/positions/positions-contract";
import { positionsCodecs } from "@lockstep/domain/exchange/positions/positions-messages";
import { statementContract } from "@lockstep/domain/accounts/statement/statement-contract";
import { statementCodecs } from "@lockstep/domain/accounts/statement/statement-messages";
import { type ScenarioOf, testKit } from "@lockstep/test-kit/test-kit";
import { application } from "../application.ts";

/** Plays scenarios of the exchange with its history. */
export const scenario = testKit({
  ...application,
  protocols: [
    protocol(accountsContract, accountsCodecs),
    protocol(exchangeContract, exchangeCodecs),
    fork.protocol(),
    protocol(exchangeHistoryContract, exchangeHistoryCodecs),
    protocol(positionsContract, positionsCodecs),
    protocol(statementContract, statementCodecs),
  ],
});

export const operator = { name: "the operator", principalId: 1, roles: Role.Operator };
export const traders = [
  { name: "alice", principalId: 11, roles: Role.Trader, accountId: 2 },
  { name: "bob", principalId: 12, roles: Role.Trader, accountId: 3 },
];
export const [alice, bob] = traders;
export const [marketId, lotSize] = [1, 10];
/** Assets of the market. */
export const [SHARE, MONEY] = [1, 2];

/** Rules of the market for shares. */
export const rules = {
  feeAccountId: 1,
  lotSize,
  tickSize: 2,
  referencePriceTicks: 0,
  priceBandPpm: 0,
  minimumQuantityLots: 1,
  maximumQuantityLots: 1_000,
  minimumNotional: 0,
  maximumNotional: 1e9,
  openOrdersMax: 100,
  makerFeePpm: 10_000,
  takerFeePpm: 20_000,
};

/** Opens a market for shares, in which both traders have money and shares. */
export function market({ given }: ScenarioOf<typeof scenario>): void {
  for (const code of ["SHARE", "MONEY"]) given(operator, "CreateAsset", { code, decimals: 0 });
  given(operator, "OpenAccount", { ownerPrincipalId: operator.principalId });
  for (const { principalId, accountId } of traders) {
    given(operator, "OpenAccount", { ownerPrincipalId: principalId });
    for (const assetId of [SHARE, MONEY]) given(operator, "Deposit", { accountId, assetId, amount: 1e9 });
  }
  given(operator, "CreateMarket", {
    ...rules,
    symbol: "SHARE-MONEY",
    baseAssetId: SHARE,
    quoteAssetId: MONEY,
  });
}

/** Returns a limit order. */
export function order(accountId: number, side: Side, quantityLots: number, priceTicks: number) {
  const terms = { type: OrderType.Limit, timeInForce: TimeInForce.GoodTillCancelled, postOnly: false };
  const selfTradePrevention = SelfTradePrevention.None;
  return { ...terms, accountId, marketId, side, quantityLots, priceTicks, selfTradePrevention };
}
