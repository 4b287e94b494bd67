import type { JSX } from "preact";
import { ColumnHeads } from "@lockstep/web/page/controls/column-heads.tsx";
import { openingText } from "../../hall-date.ts";
import type { ShowFeed } from "../show-feed.ts";
import { useFreshCatalogue } from "./fresh-catalogue.ts";

/** Free, held and sold places of each quota. It takes the place of the seat map for an event without a hall. */
export function QuotaTable({ feed }: { readonly feed: ShowFeed }): JSX.Element {
  const { quotas } = feed.catalogue.value;
  if (quotas.length === 0) return <p class="empty">This event has no quotas yet.</p>;
  return (
    <div class="scroll quota-table" tabIndex={0} role="group" aria-label="Places by quota">
      <table>
        <ColumnHeads names={["Quota", "Admits", "Free", "Held", "Sold"]} />
        <tbody>
          {quotas.map(({ sectionNumber, name, opensAt, closesAt, freeCount, heldCount, soldCount }) => (
            <tr key={sectionNumber}>
              <td>{name}</td>
              <td class="dim">
                {opensAt === undefined ? "only counts" : openingText(opensAt, closesAt!, feed.hall.timeZone)}
              </td>
              {[freeCount, heldCount, soldCount].map((count, at) => (
                <td key={at}>{count.toLocaleString("en")}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** @param revision loads the counts at once when it changes */
export function LiveQuotaTable({
  feed,
  revision,
}: {
  readonly feed: ShowFeed;
  readonly revision: unknown;
}): JSX.Element {
  useFreshCatalogue(feed, revision);
  return <QuotaTable feed={feed} />;
}
