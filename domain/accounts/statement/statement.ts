import { accountsContract } from "../accounts-contract.ts";
import { assetsMax } from "../accounts-limits.ts";
import {
  BalanceReason,
  type Decoder as AccountsDecoder,
  decoders as accountsDecoders,
} from "../accounts-messages.ts";
import type { Context } from "../../contract/context.ts";
import { PAGE_ROWS_MAX, readPage, tellGap } from "../../contract/history-page.ts";
import {
  type ChannelEvents,
  type EventHandler,
  type EventTime,
  type History,
  type KeptEvent,
  on,
  type OpenProjection,
  type OwnList,
  type Projection,
  ProjectionHandlers,
} from "../../contract/projection.ts";
import { MessageBuffer } from "../../contract/message-buffer.ts";
import { protocol } from "../../contract/protocol.ts";
import { checkLayouts } from "../../contract/wire/schema/fixed-layouts.ts";
import { AssetLines, BLOCK_LINES } from "./asset-lines.ts";
import { BalanceRows } from "./balance-rows.ts";
import { ClosingBalances } from "./closing-balances.ts";
import { statementContract } from "./statement-contract.ts";
import { statementLineLayout, StatementLineWriter } from "./statement-line.ts";
import {
  type Decoder,
  decoders,
  encoders,
  RejectionCode,
  statementCodecs,
  type StatementHandlers,
  StatementReason,
  statementService,
} from "./statement-messages.ts";

/** Makes the handlers with which a service enters its own movements of money in the statement. */
export type StatementLines = (book: StatementBook, history: History) => readonly EventHandler[];

/**
 * Makes the projection of every change of an account's money. It knows deposits, withdrawals and transfers.
 *
 * @param lines one entry for each other service that moves money in the ledger
 */
export function statementOf(lines: readonly StatementLines[]): Projection {
  checkLayouts(statementContract, [statementLineLayout]);
  return {
    name: "statement",
    version: 6,
    layout: 2,
    protocol: protocol(statementContract, statementCodecs),
    guards: { Statement: { query: "accounts.Account", field: "accountId" } },
    open(history: History): OpenProjection {
      const book = new StatementBook(history);
      return {
        service: statementService(new StatementQueries(history, book)),
        writeRows: () => book.balances.writeRows(),
        handlers: [
          on(accountsContract, accountsDecoders.BalanceChanged, (event, at) => book.moved(event, at)),
          ...lines.flatMap((handlersOf) => handlersOf(book, history)),
        ],
      };
    },
  };
}

const { Deposit, Withdrawal, TransferIn, TransferOut } = StatementReason;
const REASONS: Readonly<Record<Exclude<BalanceReason, typeof BalanceReason.Hold>, StatementReason>> = {
  [BalanceReason.Deposit]: Deposit,
  [BalanceReason.Withdrawal]: Withdrawal,
  [BalanceReason.TransferIn]: TransferIn,
  [BalanceReason.TransferOut]: TransferOut,
};

/** Enters changes, and keeps each account's balance. */
export class StatementBook {
  /** Statement lines by account. */
  readonly lines: OwnList;
  readonly byAsset: AssetLines;
  readonly balances: BalanceRows;
  private readonly closings: ClosingBalances;
  private readonly line = new StatementLineWriter();
  private readonly namedLine = new MessageBuffer();

  constructor(history: History) {
    this.lines = history.list("statement.lines");
    this.byAsset = new AssetLines(history, this.lines);
    this.balances = new BalanceRows(history);
    this.closings = new ClosingBalances(history);
  }

  moved(event: AccountsDecoder<"BalanceChanged">, at: EventTime): void {
    const { accountId, assetId, reason, amount, free, held } = event;
    if (reason === BalanceReason.Hold) return;
    const isOut = reason === BalanceReason.Withdrawal || reason === BalanceReason.TransferOut;
    this.closings.note(accountId, this.balances, at);
    // The event has the whole balance, which includes unknown earlier changes.
    this.balances.set(accountId, assetId, free + held);
    const [change, balance] = [isOut ? -amount : amount, free + held];
    if (!event.hasExtension && !event.hasWithdrawalId && event.reference === "") {
      return this.append(accountId, this.line.write(assetId, REASONS[reason], change, 0, balance), at);
    }
    const { extension, withdrawalId, reference } = event.toObject();
    const isReturned = !isOut && withdrawalId !== undefined;
    const isReversed = isOut && withdrawalId === undefined && Boolean(reference);
    const line = {
      assetId,
      reason: isReturned
        ? StatementReason.WithdrawalReturned
        : isReversed
          ? StatementReason.DepositReversed
          : REASONS[reason],
      change,
      feeAmount: 0,
      balance,
      extension,
      withdrawalId,
      reference,
    };
    new encoders.StatementLine().claim(this.namedLine, statementContract.version).set(line);
    this.append(accountId, this.namedLine, at);
  }

  /**
   * Appends a line, and adds its change to the balance. Hot path of the history's thread.
   *
   * @param change signed amount in minor units, with the fee included
   */
  enter(
    accountId: number,
    assetId: number,
    reason: StatementReason,
    change: number,
    fee: number,
    at: EventTime,
  ): void {
    this.closings.note(accountId, this.balances, at);
    const balance = this.balances.add(accountId, assetId, change);
    this.append(accountId, this.line.write(assetId, reason, change, fee, balance), at);
  }

  private append(accountId: number, line: MessageBuffer, at: EventTime): void {
    const count = this.balances.countLine(accountId);
    if (count >= BLOCK_LINES && this.byAsset.endBlock(accountId, count, at)) {
      this.balances.beginBlock(accountId);
    }
    this.lines.append(accountId, line, at);
  }
}

class StatementQueries extends ProjectionHandlers implements StatementHandlers {
  private readonly line = new decoders.StatementLine();
  private readonly removals: ChannelEvents;

  constructor(
    private readonly history: History,
    private readonly book: StatementBook,
  ) {
    super();
    this.removals = history.events("accounts.assets");
  }

  onStatementAccounts(query: Decoder<"StatementAccounts">, context: Context): void {
    const accountIds = this.book.balances.accountsAfter(query.hasAfterId ? query.afterId : 0, PAGE_ROWS_MAX);
    const accounts = accountIds.map((accountId) => ({ accountId }));
    new encoders.StatementAccountList().reply(context).set({ accounts });
  }

  onStatementAssets(query: Decoder<"StatementAssets">, context: Context): void {
    const assetIds = new Set<number>();
    // No line counts as a row, so the page ends between two events, and never between the two assets of a trade.
    const page = readPage(this.history, this.book.lines, query.accountId, query, context, (event) => {
      assetIds.add(this.line.wrap(event.view, event.offset).assetId);
      return false;
    });
    if (page === undefined) return;
    if (assetIds.size > assetsMax) return context.reject(RejectionCode.BadLimit);
    const reply = new encoders.StatementAssetList().reply(context);
    if (page.cursor !== undefined) reply.cursor = page.cursor;
    tellGap(reply, this.history);
    for (const assetId of assetIds) reply.assets.add().assetId = assetId;
  }

  onRetiredAsset({ assetId }: Decoder<"RetiredAsset">, context: Context): void {
    const removal = new accountsDecoders.AssetRemoved();
    for (const { view, offset } of this.removals.newest(0)) {
      if (removal.wrap(view, offset).assetId !== assetId) continue;
      return void new encoders.RetiredAssetDetails().reply(context).set(removal.toObject());
    }
    context.reject(RejectionCode.UnknownAsset, assetId);
  }

  onStatement(query: Decoder<"Statement">, context: Context): void {
    const { accountId, assetId } = query;
    const isWanted = ({ view, offset }: KeptEvent): boolean =>
      this.line.wrap(view, offset).assetId === assetId;
    const page = readPage(
      this.history,
      this.book.byAsset.of(accountId, assetId),
      accountId,
      query,
      context,
      isWanted,
    );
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
