import type { LockstepClient } from "../../../client/index.ts";
import { type Catalogue, catalogueOf, quotaIn } from "../../box-office/products/catalogue.ts";
import { refusalText } from "../../refusal-text.ts";
import { movedName } from "./opening-times.ts";

/**
 * Renames the quotas of moved or repeated shows that are named after their opening, such as `18:00`. The ticket office moves
 * only their times, because it knows no time zones.
 *
 * @param before the catalogue at the old times
 */
export async function renameMovedQuotas(
  from: LockstepClient,
  before: Catalogue,
  showIds: readonly number[],
  timeZone: string,
): Promise<void> {
  if (before.quotas.every(({ opensAt }) => opensAt === undefined)) return;
  try {
    for (const showId of showIds) {
      const { quotas } = await catalogueOf(from, showId);
      for (const { sectionNumber, name: oldName, capacity, opensAt, closesAt } of quotas) {
        const openedAt = quotaIn(before, sectionNumber)?.opensAt;
        if (openedAt === undefined || opensAt === undefined || closesAt === undefined) continue;
        const name = movedName({ name: oldName, opensAt: openedAt }, opensAt, timeZone);
        if (name === oldName) continue;
        await from.command("ticketing.set-quota", {
          showId,
          sectionNumber,
          name,
          capacity,
          opensAt,
          closesAt,
        });
      }
    }
  } catch (error) {
    const advice = "Rename them under “Quotas”.";
    throw new Error(
      `The dates are saved, but some quotas still name their old times. ${refusalText(error)} ${advice}`,
      { cause: error },
    );
  }
}
