import { clusterNowUs } from "@lockstep/web/page/session/cluster-clock.ts";
import { nodes } from "@lockstep/web/page/session/nodes.ts";
import type { client } from "@lockstep/web/page/session/session.ts";
import { knownHalls } from "../box-office/hall/hall.ts";
import { type ShowSummary, shows } from "../box-office/show-feed.ts";
import { moneyLink } from "../money/money-link.ts";
import { money } from "../orders/order-texts.ts";
import { allOpenInvoices, allOwedMoney } from "../../client/whole-lists.ts";

type Client = NonNullable<typeof client.value>;

/** A line of the overview, and the screen that deals with it. */
export interface Fact {
  readonly text: string;
  readonly href: string;
}

export interface DayFacts {
  readonly isToday: boolean;
  readonly shows: readonly (ShowSummary & { readonly sales: string })[];
  /** Undefined for those who may not see the box office's money. */
  readonly money: readonly Fact[] | undefined;
  readonly attention: readonly Fact[];
}

const SHOWS_MAX = 4;
const PAUSED: Fact = {
  text: "Restored from a backup: emails and card refunds wait for an operator",
  href: "/manual/backup",
};

export async function loadDayFacts(from: Client): Promise<DayFacts> {
  const nowUs = clusterNowUs();
  const dated = shows.peek().filter(({ startsAt, phase }) => startsAt !== undefined && phase !== "cancelled");
  const today = dated.filter((show) => {
    const { startsAt = 0, endsAt = startsAt } = show;
    return dayOf(show, Math.max(startsAt, Math.min(endsAt, nowUs))) === dayOf(show, nowUs);
  });
  const listed =
    today.length > 0
      ? today.slice(-SHOWS_MAX)
      : dated.filter(({ startsAt }) => startsAt! > nowUs).slice(0, 2);
  const [withSales, office] = await Promise.all([
    Promise.all(
      listed.map(async (show) => ({ ...show, sales: (await ifAllowed(salesOf(from, show))) ?? "" })),
    ),
    ifAllowed(officeFacts(from)),
  ]);
  const isPaused = nodes.peek().some(({ report }) => report?.isPaused === true);
  return {
    isToday: today.length > 0,
    shows: withSales,
    money: office?.money,
    attention: [...(isPaused ? [PAUSED] : []), ...(office?.attention ?? [])],
  };
}

function dayOf({ chartId }: ShowSummary, timeUs: number): string {
  return new Date(timeUs / 1_000).toLocaleDateString("en", {
    timeZone: knownHalls.peek().get(chartId)?.timeZone,
  });
}

async function salesOf(from: Client, { showId }: ShowSummary): Promise<string> {
  const [{ assetId }, { sales, paidAmount }] = await Promise.all([
    from.query("ticketing.show", { showId }),
    from.query("ticketing.show-report", { showId }),
  ]);
  return `${sales.reduce((sum, { ticketCount }) => sum + ticketCount, 0)} sold, ${money(paidAmount, assetId)}`;
}

async function officeFacts(from: Client): Promise<Pick<DayFacts, "money" | "attention">> {
  const [{ invoices, reservations }, owed, bank, comparison, emails] = await Promise.all([
    allOpenInvoices(from),
    allOwedMoney(from),
    ifAllowed(from.query("ticketing.open-transfers", {})),
    ifAllowed(from.query("ticketing.bank-reconciliation", {})),
    from.query("ticketing.mails", {}),
  ]);
  const due = invoices
    .filter(({ payBy, debtAmount }) => payBy > 0 || debtAmount !== undefined)
    .map(({ assetId, amount, dueAmount = amount }) => ({ assetId, amount: dueAmount }));
  const reserved = reservations.map(({ assetId, dueAmount }) => ({ assetId, amount: dueAmount }));
  const { undelivered, undeliveredCount = undelivered.length } = emails;
  const { transfers = [], transferCount = 0 } = bank ?? {};
  const debts = owed.totals.length > 0 ? owed.totals : [...owed.refunds, ...owed.accounts, ...owed.shows]; // No totals until version 9.
  const bounced = undelivered.find(({ orderId }) => orderId !== undefined);
  const counts = [
    [
      "Transfers to assign",
      transferCount - transfers.filter(({ openAmount }) => openAmount === 0).length,
      moneyLink("/bank"),
    ],
    ["Differences between books and bank", comparison?.differenceCount ?? 0, moneyLink("/bank")],
    [
      "Overdue invoices",
      invoices.filter(({ payBy, debtAmount }) => payBy === 0 && debtAmount === undefined).length,
      "#money",
    ],
    [
      "Invoices with a reversed payment",
      invoices.filter(({ debtAmount }) => debtAmount !== undefined).length,
      "#money",
    ],
    [
      "Refunds for you to pay",
      owed.refunds.filter(({ way, isRefused }) => way !== "card" || isRefused).length,
      "#money",
    ],
    ["Disputed charges", owed.reversals.filter(({ status }) => status === "disputed").length, "#money"],
    ["Undelivered emails", undeliveredCount, `#orders/${bounced?.orderId ?? ""}`],
  ] as const;
  return {
    money: [
      { text: `Due on invoices: ${totalText(due)}`, href: "#money" },
      { text: `Due on reservations: ${totalText(reserved)}`, href: "#money" },
      {
        text: `Owed to guests: ${totalText(debts)}`,
        href: "#money",
      },
    ],
    attention: counts
      .filter(([, count]) => count > 0)
      .map(([text, count, href]) => ({ text: `${text}: ${count}`, href })),
  };
}

function totalText(amounts: readonly { readonly assetId: number; readonly amount: number }[]): string {
  const totals = new Map<number, number>();
  for (const { assetId, amount } of amounts) totals.set(assetId, (totals.get(assetId) ?? 0) + amount);
  return Array.from(totals, ([assetId, total]) => money(total, assetId)).join(", ") || "nothing";
}

/** Resolves to undefined if the user's role, or the active version, does not allow a query. */
function ifAllowed<Reply>(asked: Promise<Reply>): Promise<Reply | undefined> {
  return asked.catch((error: unknown) => {
    if (["FORBIDDEN", "UNSUPPORTED"].includes((error as { readonly code?: string }).code ?? "")) {
      return undefined;
    }
    throw error;
  });
}
