import { generalAdmissionPlacesMax } from "@lockstep/domain/ticketing/ticketing-limits";
import type { ticketing } from "../../../client/index.ts";
import type { Quota } from "../../box-office/products/catalogue.ts";
import { chosenHallTime, hallTimeValue } from "../../hall-time.ts";
import { typedBetween, typedName } from "./typed-terms.ts";

/** A quota as the organiser types it. */
export type QuotaDraft = Readonly<Record<"name" | "capacity" | "opens" | "closes", string>>;

export type QuotaTerms = Omit<ticketing.SetQuota, "showId" | "sectionNumber">;

/** @param quota undefined for a new one */
export function quotaDraftOf(quota: Quota | undefined, timeZone: string): QuotaDraft {
  const shown = (timeUs?: number): string => (timeUs === undefined ? "" : hallTimeValue(timeUs, timeZone));
  return {
    name: quota?.name ?? "",
    capacity: String(quota?.capacity ?? ""),
    opens: shown(quota?.opensAt),
    closes: shown(quota?.closesAt),
  };
}

/** @throws Error with a sentence about the first mistake */
export function readQuota(draft: QuotaDraft, timeZone: string): QuotaTerms {
  const name = typedName("The quota’s name", draft.name);
  const capacity = typedBetween("The capacity", draft.capacity, 0, generalAdmissionPlacesMax);
  const [opensAt, closesAt] = [chosenHallTime(draft.opens, timeZone), chosenHallTime(draft.closes, timeZone)];
  if (opensAt === undefined && closesAt === undefined) return { name, capacity };
  if (opensAt === undefined || closesAt === undefined) {
    throw new RangeError("Enter both opening times, or neither for a quota that only counts.");
  }
  if (closesAt <= opensAt) throw new RangeError("The quota must close after it opens.");
  return { name, capacity, opensAt, closesAt };
}
