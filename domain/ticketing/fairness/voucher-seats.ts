import { SeatState } from "../ticketing-messages.ts";
import type { Voucher } from "./vouchers.ts";
import type { HoldTable } from "../holds/hold-table.ts";
import type { TicketTable } from "../tickets/ticket-table.ts";

interface AllocationParts {
  readonly holds: HoldTable;
  readonly tickets: TicketTable;
}

/**
 * Finds the seats of a hold that a voucher for an allocation discounts: those of the allocation, in ascending
 * order, as many as the voucher leaves to the customer.
 */
export function seatsOfAllocation(
  { holds, tickets }: AllocationParts,
  slot: number,
  voucher: Voucher,
): number[] {
  const show = holds.showAt(slot);
  const customerId = show.customerOf(holds.accountId[slot]);
  const seats: number[] = [];
  let otherCount = 0;
  for (const [seat, allocation] of show.allocations) {
    const owner = show.owner[seat];
    if (allocation !== voucher.allocation || owner === 0) continue;
    const isHeld = show.state[seat] === SeatState.Held;
    if (isHeld && owner === holds.id[slot]) seats.push(seat);
    else {
      const accountId = isHeld ? holds.accountId[holds.find(owner)] : tickets.accountOf(owner);
      if (show.customerOf(accountId) === customerId) otherCount++;
    }
  }
  return seats.sort((a, b) => a - b).slice(0, Math.max(0, voucher.seatsMax - otherCount));
}
