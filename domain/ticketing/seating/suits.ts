import type { SeatRequest } from "../holds/best-available.ts";
import type { SeatingPlan } from "../halls/seating-plan.ts";

/** True if the seat has the category, and only attributes that the party allows. */
export function suits(
  plan: SeatingPlan,
  seat: number,
  { category, attributesAllowed }: SeatRequest,
): boolean {
  const isAllowed = (plan.attributes[seat] & ~attributesAllowed) === 0;
  return isAllowed && (category === 0 || plan.category[seat] === category);
}
