import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { client } from "@lockstep/web/page/session/session.ts";
import type { LockstepError } from "../../../client/index.ts";
import { type Quota, quotaIn } from "../../box-office/products/catalogue.ts";
import { reloadCatalogue } from "../../box-office/products/fresh-catalogue.ts";
import { type ShowFeed, zoneOf } from "../../box-office/show-feed.ts";
import { openingText } from "../../hall-date.ts";
import { EditedList, EntryForm } from "./edited-list.tsx";
import { type QuotaDraft, quotaDraftOf, readQuota } from "./quota-draft.ts";

/** The quotas that a show adds to its hall. */
export function Quotas({ feed }: { readonly feed: ShowFeed }): JSX.Element {
  const catalogue = feed.catalogue.value;
  const entries = catalogue.quotas
    .filter(({ isOfHall }) => !isOfHall)
    .map(({ sectionNumber, name, capacity, opensAt, closesAt }) => {
      const times = opensAt === undefined ? "" : ` · ${openingText(opensAt, closesAt!, zoneOf(feed))}`;
      const places = `${capacity.toLocaleString("en")} ${capacity === 1 ? "place" : "places"}`;
      return { number: sectionNumber, name, terms: places + times };
    });
  return (
    <>
      <p class="dim">
        A quota is a capacity from which products take places: a day, a time slot, a shirt size.
      </p>
      <EditedList
        noun="quota"
        entries={entries}
        formOf={(number, onClose) => (
          <QuotaForm feed={feed} quota={quotaIn(catalogue, number ?? 0)} onClose={onClose} />
        )}
      />
    </>
  );
}

interface QuotaFormProps {
  readonly feed: ShowFeed;
  /** Undefined for a new one. */
  readonly quota: Quota | undefined;
  readonly onClose: () => void;
}

function QuotaForm({ feed, quota, onClose }: QuotaFormProps): JSX.Element {
  const timeZone = zoneOf(feed);
  const draft = useSignal(quotaDraftOf(quota, timeZone));
  const bound = (key: keyof QuotaDraft): { value: string; onInput: (text: string) => void } => ({
    value: draft.value[key],
    onInput: (text) => void (draft.value = { ...draft.peek(), [key]: text }),
  });
  const save = async (): Promise<string> => {
    const terms = readQuota(draft.peek(), timeZone);
    const named = { showId: feed.show.showId, ...(quota && { sectionNumber: quota.sectionNumber }) };
    await client
      .peek()!
      .command("ticketing.set-quota", { ...named, ...terms })
      .catch((error: LockstepError) => {
        if (error.code !== "SEATS_IN_USE") throw error;
        const takenCount = Number(error.problem["value"]);
        throw new Error(`The capacity cannot be below the ${takenCount} held and sold places.`, {
          cause: error,
        });
      });
    await reloadCatalogue(feed);
    return `The quota ${terms.name} is saved.`;
  };
  return (
    <EntryForm noun="quota" save={save} onClose={onClose}>
      <TextField label="Name" {...bound("name")} />
      <TextField label="Capacity" inputMode="decimal" {...bound("capacity")} />
      <TextField label="Admits from" type="datetime-local" {...bound("opens")} />
      <TextField label="Admits until" type="datetime-local" {...bound("closes")} />
      <p class="dim">Times are in {timeZone}. Leave both empty for a quota that only counts.</p>
    </EntryForm>
  );
}
