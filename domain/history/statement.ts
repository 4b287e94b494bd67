import { accountsContract } from "../accounts/accounts-contract.ts";
import {
  BalanceReason,
  type Decoder as AccountsDecoder,
  decoders as accountsDecoders,
} from "../accounts/accounts-messages.ts";
import type { Context } from "../contract/context.ts";
import { readPage, tellGap } from "../contract/history-page.ts";
import {
  type EventTime,
  type History,
  type KeptEvent,
  on,
  type OpenProjection,
  type OwnList,
  type Projection,
  ProjectionHandlers,
  type Table,
} from "../contract/projection.ts";
import { protocol } from "../contract/protocol.ts";
import { exchangeContract } from "../exchange/exchange-contract.ts";
import {
  type Decoder as ExchangeDecoder,
  decoders as exchangeDecoders,
  Side,
} from "../exchange/exchange-messages.ts";
import { type Fill, onFill } from "../exchange/history/fill.ts";
import { ticketingContract } from "../ticketing/ticketing-contract.ts";
import {
  type Decoder as TicketingDecoder,
  decoders as ticketingDecoders,
} from "../ticketing/ticketing-messages.ts";
import { BalanceRows } from "./balance-rows.ts";
import { ClosingBalances } from "./closing-balances.ts";
import { statementContract } from "./statement-contract.ts";
import { StatementLineWriter } from "./statement-line.ts";
import {
  type Decoder,
  decoders,
  encoders,
  statementCodecs,
  type StatementHandlers,
  StatementReason,
  statementService,
} from "./statement-messages.ts";

/** Every change of an account's money, whichever service made it. */
export const statement: Projection = {
  name: "statement",
  version: 5,
  layout: 2,
  protocol: protocol(statementContract, statementCodecs),
  guards: { Statement: { query: "accounts.Account", field: "accountId" } },
  open(history: History): OpenProjection {
    const book = new StatementBook(history);
    return {
      service: statementService(new StatementQueries(history, book.lines)),
      writeRows: () => book.balances.writeRows(),
      handlers: [
        on(accountsContract, accountsDecoders.BalanceChanged, (event, at) => book.moved(event, at)),
        on(exchangeContract, exchangeDecoders.MarketAdded, (event) => book.marketAdded(event)),
        on(exchangeContract, exchangeDecoders.MarketRulesChanged, (event) => book.rulesChanged(event)),
        onFill((fill, at) => book.filled(fill, 1, at)),
        on(exchangeContract, exchangeDecoders.FillBusted, (event, at) => book.filled(event, -1, at)),
        on(ticketingContract, ticketingDecoders.TicketsPaid, (event, at) => book.paid(event, at)),
      ],
    };
  },
};

interface MarketTerms {
  readonly baseAssetId: number;
  readonly quoteAssetId: number;
  readonly feeAccountId: number;
  readonly lotSize: number;
}

const { Deposit, Withdrawal, TransferIn, TransferOut, Trade, TradeBusted, FeeIncome, Tickets, Refund } =
  StatementReason;
const REASONS: Readonly<Record<BalanceReason, StatementReason>> = {
  [BalanceReason.Deposit]: Deposit,
  [BalanceReason.Withdrawal]: Withdrawal,
  [BalanceReason.TransferIn]: TransferIn,
  [BalanceReason.TransferOut]: TransferOut,
};

/** Enters changes, and keeps each account's balance. */
class StatementBook {
  /** Statement lines by account. */
  readonly lines: OwnList;
  readonly balances: BalanceRows;
  private readonly closings: ClosingBalances;
  private readonly markets: Table<MarketTerms>;
  private readonly line = new StatementLineWriter();

  constructor(history: History) {
    this.lines = history.list("statement.lines");
    this.balances = new BalanceRows(history);
    this.closings = new ClosingBalances(history);
    this.markets = history.table("statement-markets");
  }

  marketAdded(event: ExchangeDecoder<"MarketAdded">): void {
    const { marketId, baseAssetId, quoteAssetId, feeAccountId, lotSize } = event;
    if (baseAssetId !== 0) this.markets.set([marketId], { baseAssetId, quoteAssetId, feeAccountId, lotSize });
  }

  rulesChanged({ marketId, feeAccountId, lotSize }: ExchangeDecoder<"MarketRulesChanged">): void {
    const terms = this.markets.get([marketId]);
    if (terms !== undefined) this.markets.set([marketId], { ...terms, feeAccountId, lotSize });
  }

  moved(
    { accountId, assetId, reason, amount, free, held }: AccountsDecoder<"BalanceChanged">,
    at: EventTime,
  ): void {
    const isOut = reason === BalanceReason.Withdrawal || reason === BalanceReason.TransferOut;
    this.closings.note(accountId, this.balances, at);
    // The event has the whole balance, which includes unknown earlier changes.
    this.balances.set(accountId, assetId, free + held);
    const line = this.line.write(assetId, REASONS[reason], isOut ? -amount : amount, 0, free + held);
    this.lines.append(accountId, line, at);
  }

  /** @param factor -1 for a busted trade */
  filled(fill: Fill, factor: 1 | -1, at: EventTime): void {
    const { accountId, quoteAmount, feeAmount } = fill;
    const terms = this.markets.get([fill.marketId]);
    // Before version 2, a market's events did not name its assets: any balance may have changed.
    if (terms === undefined) return this.balances.forget(accountId);
    const { baseAssetId, quoteAssetId, feeAccountId, lotSize } = terms;
    const reason = factor > 0 ? Trade : TradeBusted;
    const sign = fill.side === Side.Buy ? factor : -factor;
    this.enter(accountId, baseAssetId, reason, sign * fill.quantityLots * lotSize, 0, at);
    // An account that pays a fee to itself keeps its balance.
    const fee = feeAccountId === accountId ? 0 : factor * feeAmount;
    this.enter(accountId, quoteAssetId, reason, -sign * quoteAmount - fee, fee, at);
    if (fee !== 0) this.enter(feeAccountId, quoteAssetId, FeeIncome, fee, 0, at);
  }

  paid(event: TicketingDecoder<"TicketsPaid">, at: EventTime): void {
    const { accountId, payeeAccountId, assetId, amount, isRefund, isOutside } = event;
    if (accountId === payeeAccountId && !isOutside) return;
    const reason = isRefund ? Refund : Tickets;
    if (!isOutside) this.enter(accountId, assetId, reason, isRefund ? amount : -amount, 0, at);
    this.enter(payeeAccountId, assetId, reason, isRefund ? -amount : amount, 0, at);
  }

  private enter(
    accountId: number,
    assetId: number,
    reason: StatementReason,
    change: number,
    fee: number,
    at: EventTime,
  ): void {
    this.closings.note(accountId, this.balances, at);
    const balance = this.balances.add(accountId, assetId, change);
    this.lines.append(accountId, this.line.write(assetId, reason, change, fee, balance), at);
  }
}

class StatementQueries extends ProjectionHandlers implements StatementHandlers {
  private readonly line = new decoders.StatementLine();

  constructor(
    private readonly history: History,
    private readonly lines: OwnList,
  ) {
    super();
  }

  onStatement(query: Decoder<"Statement">, context: Context): void {
    const { accountId, assetId } = query;
    const isWanted = ({ view, offset }: KeptEvent): boolean =>
      this.line.wrap(view, offset).assetId === assetId;
    const page = readPage(this.history, this.lines, accountId, query, context, isWanted);
    if (page === undefined) return;
    const reply = new encoders.StatementPage().reply(context);
    reply.accountId = accountId;
    reply.assetId = assetId;
    if (page.cursor !== undefined) reply.cursor = page.cursor;
    tellGap(reply, this.history);
    for (const { view, offset, timeUs } of page.events) {
      const { assetId: _assetId, ...line } = this.line.wrap(view, offset).toObject();
      Object.assign(reply.changes.add(), { timeUs }, line);
    }
  }
}
