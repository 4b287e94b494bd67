import { ID_PAGE_ROWS } from "@lockstep/domain/contract/values/id-pages";
import { partitionOfMarket as market } from "@lockstep/domain/exchange/exchange-partition";
import { partitionOfId as id } from "@lockstep/domain/partitions/partition-numbers";
import {
  partitionOfShow as show,
  partitionOfShowSection as showSection,
  partitionOfTicket as ticket,
} from "@lockstep/domain/ticketing/ticketing-partition";
import { moneyRowsMax } from "@lockstep/domain/ticketing/ticketing-limits";
import { anyOfAll, largest, newestRowsOfAll, pageOfAll, rowsOfAll } from "@lockstep/gateway/partitions/joins";
import { lastRowsById, pageById, rowsById, sums, sumsBy, withSums } from "@lockstep/gateway/partitions/joins";
import { newestOfAll } from "@lockstep/gateway/partitions/newest-of-all";
import type {
  Fields,
  Join,
  PartitionAnswer,
  PartitionRules,
  Way,
} from "@lockstep/gateway/partitions/partition-rules";
import { inAll, inAllAsLastKnown, inFirst, inNone, inOnlyOne } from "@lockstep/gateway/partitions/ways";
import { inTurn, inUnknown, skippingInAll, waitFor, whereKnown } from "@lockstep/gateway/partitions/ways";
import type { SpreadRequest } from "@lockstep/gateway/partitions/spread-request";
import type { Register } from "./register.ts";

const itself = (partition: number): number => partition;

/** Finds an order by the client's id, which does not contain the partition as the exchange's id does. */
const byClientOrderId: Way = whereKnown("exchange.order", ["accountId", "clientOrderId"]);

const OWED_LISTS = ["refunds", "accounts", "shows", "reversals"];

const under = (service: string, names: string): string[] =>
  names.split(/\s+/).map((name) => `${service}.${name}`);

/** What no market or show owns: money enters and leaves in the first partition, which also has the bank's statements and the site. */
const ONLY_IN_FIRST = [
  "access",
  ...under(
    "accounts",
    `assets account my-accounts deposit credit-deposit withdraw transfer pay-outs hold-funds release-funds issue-asset redeem-asset
    set-withdrawal-limit withdrawal-limits approve-withdrawal request-withdrawal approve-withdrawal-request
    reverse-deposit cancel-withdrawal resolve-withdrawal withdrawals waiting-withdrawals check-withdrawal erase-destinations
    account-blocks charge-account pay-debts write-off-debt debts all-debts demo retired-asset`,
  ),
  ...under("exchange", "order-fields"),
  ...under(
    "ticketing",
    `contact custom-fields next-show-id record-transfer assign-transfer dismiss-transfer transfer
    record-bank-entry record-bank-balance assign-bank-entry undo-bank-entry decide-bank-duplicate accept-bank-gap
    known-bank-entries bank-entries bank-match bank-candidates bank-reconciliation
    open-transfers store-bank-layout bank-layouts set-site-text upload-site-picture reset-site-item site-items site-item
    set-bank-account set-return-policy venue-settings`,
  ),
  ...under("partitions", "partition register"),
];

const ERASURE_COUNTS = [
  "keptInvoiceCount",
  "erasedInvoiceCount",
  "cancelledInvoiceCount",
  "archivedOrderCount",
];

/** Adds the kept invoices of all partitions to the counts of an erasure. Every partition that has advice has the same. */
const erasures =
  (counts: Join): Join =>
  (replies, message) => ({
    ...counts(replies, message),
    advice: replies.find((reply) => reply["advice"] !== undefined)?.["advice"],
    keptInvoices: rowsOfAll("keptInvoices")(replies, message)["keptInvoices"],
  });

const ofOneLog = inOnlyOne("each partition has its own: send it to the gateway of that partition's nodes");
const internal = inNone("only gateways and partitions send it, to one partition");

/** Rules that divide the exchange and the ticket office among partitions. */
export function exchangeRules(register: Pick<Register, "copy">): PartitionRules {
  return {
    places: {
      marketId: market,
      orderId: id,
      insteadOfOrderId: id,
      afterOrderId: id,
      cancelOrderId: id,
      showId: show,
      chartId: show,
      seriesId: (seriesId) => show(seriesId || 1), // The first partition chooses the id of a new series.
      showSectionId: showSection,
      holdId: id,
      ticketId: ticket,
      paymentId: id,
      refundId: id,
      fileId: id,
      fromPartition: itself,
    },
    onlyInFirst: ONLY_IN_FIRST,
    joins: {
      "accounts.balances": sumsBy("assetId", "balances"),
      "accounts.balance": sums,
      "accounts.statement-accounts": sumsBy("accountId", "accounts"),
      "accounts.held-funds": rowsOfAll("holds"),
      "exchange.markets": rowsById("markets", "marketId"),
      "exchange.open-orders": rowsOfAll("orders"),
      "exchange.account-terms": anyOfAll,
      "exchange.positions": pageById("positions", "marketId"),
      "exchange.tickers": rowsById("tickers", "marketId"),
      "exchange.former-markets": lastRowsById("markets", "marketId"),
      "exchange.worked-orders": newestRowsOfAll("orders", "beganAtUs"),
      "ticketing.halls": pageOfAll("halls"),
      "ticketing.takings": withSums(sumsBy("organiserAccountId", "organisers"), "showCount"),
      "ticketing.mails": withSums(
        newestRowsOfAll("undelivered", "failedAt"),
        "waitingCount",
        "undeliveredCount",
      ),
      // For the snapshot of the channel `books`. The query has a way.
      "ticketing.owed-money": withSums(rowsOfAll(...OWED_LISTS, "totals"), "remainingCount"),
      "ticketing.receipt-sums": sumsBy(["assetId", "taxPpm", "way"], "sums"),
      "ticketing.clerk-cash": sumsBy(["clerkPrincipalId", "assetId"], "clerks"),
      "ticketing.payees": sumsBy("accountId", "accounts"),
      "ticketing.shows": pageOfAll("shows"),
      "ticketing.tickets": pageOfAll("tickets"),
      "ticketing.holds": pageOfAll("holds"),
      "ticketing.series-list": pageOfAll("series"),
      "ticketing.office-figures": sums,
      "ticketing.site-revisions": sums,
      "ticketing.due-payments": rowsOfAll("payments", "refunds"),
      "partitions.transfers": rowsOfAll("transfers"),
    },
    ways: {
      "access.set-idempotency-rate": inAll(anyOfAll),
      "accounts.begin-demo": inAll(anyOfAll),
      "accounts.create-asset": copied(register),
      "accounts.retire-asset": inNone("no partition knows whether the others still use the asset"),
      "accounts.balances": sumsByAsset("balances"),
      "accounts.conservation": sumsByAsset("assets"),
      "accounts.list-holders": ofOneLog,
      "accounts.statement-assets": ofOneLog,
      "accounts.open-account": copied(register),
      "accounts.suspend-account": inAll(anyOfAll),
      "accounts.set-block": inAll(anyOfAll),
      "accounts.statement": newestOfAll({
        path: "accounts.statement",
        list: "changes",
        time: "timeUs",
        without: ["balance"],
      }),
      "history.rejections": newestOfAll({ path: "history.rejections", list: "rejections", time: "timeUs" }),
      "exchange.create-market": whereFewest,
      "exchange.markets": marketsOfAll(),
      "exchange.order": byClientOrderId,
      "exchange.cancel-order": byClientOrderId,
      "exchange.amend-order": byClientOrderId,
      "exchange.cancel-all-orders": inAll(sums),
      "exchange.halt-account": inAll(sums),
      "exchange.cancel-worked-order": whereWorked,
      "exchange.connection-lost": internal,
      "ticketing.set-answers": inNone("it names neither a ticket nor a hold"),
      "exchange.worth": inOnlyOne(
        "no partition has all balances and prices: use accounts.balances and exchange.tickers",
      ),
      "exchange.cancel-all-after": inAll(anyOfAll),
      "exchange.set-account-terms": inAll(anyOfAll),
      "exchange.cancel-on-disconnect": inNone(
        "cancel-on-disconnect works in only one partition: use cancel-all-after, which works in all of them",
      ),
      "exchange.fills": newestOfAll({ path: "exchange.fills", list: "fills", time: "timeUs" }),
      "exchange.closed-orders": newestOfAll({
        path: "exchange.closed-orders",
        list: "orders",
        time: "closedAtUs",
      }),
      "ticketing.account-tickets": newestOfAll({
        path: "ticketing.account-tickets",
        list: "tickets",
        time: "boughtAtUs",
      }),
      "ticketing.availability": inAll(rowsOfAll("shows")),
      "ticketing.confirm-customer": inAll(anyOfAll),
      "ticketing.set-venue-payee": inAll(anyOfAll),
      "ticketing.store-contact": inAll(sums),
      "ticketing.choose-language": inAll(anyOfAll),
      "ticketing.send-tickets-again": inAll(anyOfAll),
      "ticketing.forget-customer": inAll(erasures(withSums(largest("accountCount"), ...ERASURE_COUNTS))),
      "ticketing.forget-guest": inAll(erasures(sums)),
      "ticketing.settle-organiser": inAll(sums),
      "ticketing.open-invoices": skippingInAll(
        "ticketing.open-invoices",
        ["invoices", "reservations"],
        moneyRowsMax,
        anyOfAll,
      ),
      "ticketing.owed-money": skippingInAll(
        "ticketing.owed-money",
        OWED_LISTS,
        moneyRowsMax,
        rowsOfAll("totals"),
      ),
      "ticketing.receipts": inTurn("ticketing.receipts", "receipts"),
      "ticketing.customer-receipts": inTurn("ticketing.customer-receipts", "receipts"),
      "ticketing.written-invoices": inTurn("ticketing.written-invoices", "lines"),
      "ticketing.issued-documents": inTurn("ticketing.issued-documents", "documents"),
      "ticketing.invoice-documents": inAll(rowsOfAll("documents")),
      "ticketing.find-orders": inTurn("ticketing.find-orders", "orders"),
      // Their lists name the partition. An empty one is rejected.
      "ticketing.return-tickets": inFirst,
      "ticketing.transfer-tickets": inFirst,
      "ticketing.void-sale": inFirst,
      "ticketing.refund-quote": inFirst,
      "ticketing.withdraw-transfers": inFirst,
      "ticketing.create-refund-file": inFirst,
      "ticketing.buy-holds": inFirst,
      "ticketing.prepayment": inFirst,
      "ticketing.take-mails": ofOneLog,
      "ticketing.report-mail": ofOneLog,
      "ticketing.waiting-mail": ofOneLog,
      "ticketing.letter": ofOneLog,
      "ticketing.plain-data": ofOneLog,
      "ticketing.encrypt-plain-data": ofOneLog,
      "ticketing.guest-records": ofOneLog,
      "ticketing.key-uses": ofOneLog,
      "ticketing.erasure-plan": ofOneLog,
      "ticketing.erase-orders": ofOneLog,
      "partitions.found-partition": internal,
      "partitions.copy-register": internal,
      "partitions.receive-money": internal,
    },
  };
}

/**
 * Answers after the other partitions have the change, because the next command may need it there. A partition that is
 * down gets it later.
 */
function copied(register: Pick<Register, "copy">): Way {
  return async (request) => {
    const answer = await request.send(1);
    // The register's timer repeats the copy, and logs a failure.
    await Promise.race([register.copy().catch(() => undefined), waitFor()]);
    return answer;
  };
}

/** Adds up a page of each partition. Beyond the page size, a sum might lack the part of a partition. */
function sumsByAsset(list: string): Way {
  return (request) =>
    inAll(sumsBy("assetId", list, request.fields["pageSize"] as number | undefined))(request);
}

/** Lists the markets. Only the plain first page is the same for every request, and can stand in for a silent partition. */
function marketsOfAll(): Way {
  const whole = inAllAsLastKnown(rowsById("markets", "marketId"));
  return (request) => {
    const { afterId, pageSize } = request.fields as { afterId?: number; pageSize?: number };
    return ((afterId ?? pageSize) === undefined ? whole : inAll(rowsById("markets", "marketId", pageSize)))(
      request,
    );
  };
}

/**
 * Puts a new market into the partition with the fewest. One whose symbol is taken goes to that market's partition,
 * which refuses it.
 */
const whereFewest: Way = async (request) => {
  const counts = request.partitions.map(() => 0);
  for (let afterId = 0; afterId < Infinity;) {
    const answers = await request.queryAll("exchange.markets", afterId === 0 ? {} : { afterId });
    const silence = request.silenceIn(answers);
    if (silence !== undefined) return silence;
    const lists = answers.map(
      (answer) => (request.replyIn(answer)?.fields["markets"] ?? []) as readonly Fields[],
    );
    const taken = lists.findIndex((markets) =>
      markets.some(({ symbol }) => symbol === request.fields["symbol"]),
    );
    if (taken >= 0) return request.send(1 + taken);
    // All partitions continue where the first full page ends.
    const endId = Math.min(
      ...lists.map((markets) => Number(markets[ID_PAGE_ROWS - 1]?.["marketId"] ?? Infinity)),
    );
    for (const [at, markets] of lists.entries()) {
      counts[at] += markets.filter(({ marketId }) => Number(marketId) <= endId).length;
    }
    afterId = endId;
  }
  return request.send(1 + counts.indexOf(Math.min(...counts)));
};

/** Finds an algo order among those of its account. Each partition numbers its own, so an id may name several. */
async function whereWorked(request: SpreadRequest): Promise<PartitionAnswer> {
  const { accountId, workedOrderId } = request.fields;
  const answers = await request.queryAll("exchange.worked-orders", { accountId });
  const silence = request.silenceIn(answers);
  if (silence !== undefined) return silence;
  const running = request.partitions.filter((_, at) => {
    const orders = (request.replyIn(answers[at])?.fields["orders"] ?? []) as readonly Fields[];
    return orders.some((order) => order["workedOrderId"] === workedOrderId && order["isOver"] === false);
  });
  if (running.length === 0) return inUnknown(request, answers);
  if (running.length === 1) return request.send(running[0]!);
  return request.refuse(
    `partitions ${running.join(" and ")} each run an algo order with this id: use cancel-all-orders with its market`,
  );
}
