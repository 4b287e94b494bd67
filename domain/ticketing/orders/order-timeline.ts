import type { Context } from "../../contract/context.ts";
import { encoders, type Message, type OrderStep } from "../ticketing-messages.ts";
import { mayScan } from "../ticketing-roles.ts";
import type { TicketTable } from "../tickets/ticket-table.ts";

type Details = Partial<Omit<Message<"OrderNoted">, "orderId" | "accountId" | "step">>;

/** Publishes the entries of orders' timelines, which only the history keeps. Before version 4 every order id is 0. */
export class OrderTimeline {
  private readonly noted = new encoders.OrderNoted();

  constructor(private readonly tickets: TicketTable) {}

  note(
    { orderId, accountId }: { readonly orderId: number; readonly accountId: number },
    step: OrderStep,
    details: Details,
    context: Context,
  ): void {
    if (orderId === 0) return;
    const clerkPrincipalId = isStaff(context) ? context.principalId : undefined;
    const entry = { orderId, accountId, step, ticketCount: 0, failure: "", clerkPrincipalId };
    this.noted.publish(context).set({ ...entry, ...details });
  }

  /** Notes a step of consecutive tickets of one order. Hot path. */
  ofTickets(
    ticketId: number,
    ticketCount: number,
    step: OrderStep,
    context: Context,
    otherOrderId: number = 0,
  ): void {
    const { orderId, accountId, showId } = this.tickets.known(ticketId);
    if (orderId === 0) return;
    const noted = this.noted.publish(context);
    noted.orderId = orderId;
    noted.accountId = accountId;
    noted.ticketId = ticketId;
    noted.ticketCount = ticketCount;
    noted.step = step;
    noted.showId = showId;
    if (otherOrderId !== 0) noted.otherOrderId = otherOrderId;
    if (isStaff(context)) noted.clerkPrincipalId = context.principalId;
  }
}

/** The site acts for guests as principal 0. */
function isStaff(context: Context): boolean {
  return context.principalId !== 0 && mayScan(context);
}
