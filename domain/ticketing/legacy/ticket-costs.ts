/** Cost of a ticket for its holder and for earlier holders. */
export interface TicketCost {
  /** Amount that the holder paid for the ticket; 0 for a gift. */
  readonly paidAmount: number;
  /**
   * Losses of earlier holders: the price that each paid for the ticket, less the price received for it. The first holder comes first.
   */
  readonly losses: readonly RefundShare[];
}

/** Refund of a ticket. */
export interface TicketRefund {
  readonly amount: number;
  /** Parts of the refund for earlier holders. */
  readonly shares: readonly RefundShare[];
}

export interface RefundShare {
  readonly accountId: number;
  readonly amount: number;
}

/**
 * Costs of tickets that were given away or resold. For other tickets, the holder's cost is the price that the
 * show received.
 */
export class TicketCosts {
  readonly byTicket: Map<number, TicketCost> = new Map();

  /** @param price amount that the holder receives; 0 for a gift. @param shownPrice price that the show received */
  handOver(ticketId: number, holderId: number, price: number, shownPrice: number): void {
    const { paidAmount, losses } = this.costOf(ticketId, shownPrice);
    const lost = new Map(losses.map(({ accountId, amount }) => [accountId, amount]));
    if (price < paidAmount) lost.set(holderId, (lost.get(holderId) ?? 0) + paidAmount - price);
    const all = Array.from(lost, ([accountId, amount]) => ({ accountId, amount }));
    this.byTicket.set(ticketId, { paidAmount: price, losses: all });
  }

  /**
   * Notes that a ticket was exchanged. @param difference additional payment of the holder; negative for a
   * refund
   */
  exchange(ticketId: number, difference: number): void {
    const cost = this.byTicket.get(ticketId);
    if (cost === undefined) return;
    this.byTicket.set(ticketId, { ...cost, paidAmount: Math.max(0, cost.paidAmount + difference) });
  }

  /**
   * Divides a refund among the holders. The last holder comes first, so that the first buyer bears a fee that
   * is not refunded.
   *
   * @param refundable the price, including the fee if it is refunded
   * @param keptAmount part of the price that the payee keeps, at the cost of the current holder
   */
  refundOf(ticketId: number, refundable: number, keptAmount: number): TicketRefund {
    const { paidAmount, losses } = this.costOf(ticketId, refundable);
    const amount = Math.max(0, refundable - keptAmount);
    const shares: RefundShare[] = [];
    let left = amount - Math.max(0, Math.min(paidAmount, refundable) - keptAmount);
    for (const { accountId, amount: lost } of losses.toReversed()) {
      const share = Math.min(lost, left);
      if (share > 0) shares.push({ accountId, amount: share });
      left -= share;
    }
    return { amount, shares };
  }

  private costOf(ticketId: number, price: number): TicketCost {
    return this.byTicket.get(ticketId) ?? { paidAmount: price, losses: [] };
  }
}
