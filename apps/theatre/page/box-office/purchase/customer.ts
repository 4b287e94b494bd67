import type { LockstepClient, ticketing } from "../../../client/index.ts";
import { effect, type Signal, signal } from "@preact/signals";
import { keepTrying } from "@lockstep/web/page/session/keep-trying.ts";
import { accountId } from "@lockstep/web/page/session/reference-data.ts";
import { http } from "@lockstep/web/page/session/http.ts";
import { client } from "@lockstep/web/page/session/session.ts";

export type Hold = ticketing.HoldDetails;
export type Ticket = ticketing.TicketList["tickets"][number];

/** The account's open holds, oldest first. */
export const holds: Signal<readonly Hold[]> = signal([]);
export const tickets: Signal<readonly Ticket[]> = signal([]);
/** Set after a hold has expired, until the customer's next action. */
export const timedOut: Signal<boolean> = signal(false);

/** Keeps the account's holds and tickets up to date, also when another tab changes them. */
export function followCustomer(): () => void {
  return effect(() => {
    const [from, account] = [client.value, accountId.value];
    if (from === undefined || account === 0) return undefined;
    cardPayments.value = [];
    const reloadTickets = (): void => void keepTrying(from, () => loadTickets(from, account));
    reloadTickets();
    const subscription = from.subscribe(
      { channel: "ticketing.customer", key: account },
      {
        onImage: (image) => void keepTrying(from, () => loadHolds(from, image.holds)),
        onResync: reloadTickets, // The image has only holds.
        onEvent: (event) => {
          if (event.event === "hold-changed") void keepTrying(from, () => takeChange(from, event.body));
          else if (event.event === "payment-changed") {
            void keepTrying(from, () => loadPayment(from, event.body.paymentId));
          } else reloadTickets();
        },
      },
    );
    return () => subscription.close();
  });
}

async function loadHolds(from: LockstepClient, list: readonly { readonly holdId: string }[]): Promise<void> {
  const found = await Promise.all(list.map(({ holdId }) => from.query("ticketing.hold", { holdId })));
  holds.value = found.filter(({ status }) => status === "pending");
  for (const { paymentId } of found) {
    if (paymentId !== undefined) await loadPayment(from, paymentId);
  }
}

async function takeChange(from: LockstepClient, { holdId, status }: ticketing.HoldChanged): Promise<void> {
  const others = (): readonly Hold[] => holds.peek().filter((hold) => hold.holdId !== holdId);
  if (status === "timedOut" && others().length < holds.peek().length) timedOut.value = true;
  if (status !== "pending") {
    holds.value = others();
    return;
  }
  timedOut.value = false;
  await loadHold(from, holdId);
}

/** Reads a hold again and keeps its place in the list. */
export async function loadHold(from: LockstepClient, holdId: string): Promise<void> {
  const hold = await from.query("ticketing.hold", { holdId });
  if (hold.status !== "pending") return;
  const isKnown = holds.peek().some((each) => each.holdId === holdId);
  holds.value = isKnown
    ? holds.peek().map((each) => (each.holdId === holdId ? hold : each))
    : [...holds.peek(), hold];
}

async function loadTickets(from: LockstepClient, account: number): Promise<void> {
  const list: Ticket[] = [];
  for (let isLast = false; !isLast;) {
    const after = list.at(-1)?.ticketId;
    const fields =
      after === undefined ? { accountId: account } : { accountId: account, afterTicketId: after };
    const page = await from.query("ticketing.tickets", fields);
    list.push(...page.tickets);
    ({ isLast } = page);
  }
  tickets.value = list;
}

export type CardPayment = ticketing.PaymentDetails & {
  /** Page of the venue's payment service; undefined if it has none, or the payment is over. */
  readonly url?: string | undefined;
  /** True if the cluster is a paused restore, which opens no such page. */
  readonly isPaused?: boolean;
};

/** Payments by card that this page requested or found with a hold; the last changed one comes last. */
export const cardPayments: Signal<readonly CardPayment[]> = signal([]);

/** True while the payment service has not reported the outcome. */
export const isPending = ({ status }: CardPayment): boolean =>
  status === "requested" || status === "authorised";

export function paymentOf(holdId: string): CardPayment | undefined {
  return cardPayments.value.findLast(({ holds }) => holds.some((hold) => hold.holdId === holdId));
}

export async function loadPayment(from: LockstepClient, paymentId: string): Promise<void> {
  const payment = await from.query("ticketing.payment", { paymentId });
  const page = payment.status === "requested" ? await pageOf(paymentId) : {};
  const others = cardPayments.peek().filter((each) => each.paymentId !== paymentId);
  cardPayments.value = [...others, { ...payment, ...page }];
}

async function pageOf(paymentId: string): Promise<Pick<CardPayment, "url" | "isPaused">> {
  try {
    const answer = await http.peek()!.query("ticketing.payment-page", { paymentId });
    return { url: (answer as { readonly url?: string }).url };
  } catch (error) {
    // Otherwise the venue has no such service.
    return { isPaused: (error as { readonly code?: string }).code === "EFFECTS_PAUSED" };
  }
}
