import type { StatementLines } from "../../accounts/statement/statement.ts";
import { StatementReason } from "../../accounts/statement/statement-messages.ts";
import { on } from "../../contract/projection.ts";
import { ticketingContract } from "../ticketing-contract.ts";
import { decoders } from "../ticketing-messages.ts";

/** Enters purchases and refunds of tickets in the statements of the buyer and the payee. */
export const ticketingStatementLines: StatementLines = (book) => [
  on(ticketingContract, decoders.TicketsPaid, (event, at) => {
    const { accountId, payeeAccountId, assetId, amount, isRefund, isOutside } = event;
    if (accountId === payeeAccountId && !isOutside) return;
    const reason = isRefund ? StatementReason.Refund : StatementReason.Tickets;
    if (!isOutside) book.enter(accountId, assetId, reason, isRefund ? amount : -amount, 0, at);
    book.enter(payeeAccountId, assetId, reason, isRefund ? -amount : amount, 0, at);
  }),
];
