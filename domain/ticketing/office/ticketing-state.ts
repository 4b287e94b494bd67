import {
  ownerKey,
  type StateOf,
  StoredEntity,
  type StoredFields,
  type Unchanged,
} from "../../contract/services/state/stored-entity.ts";
import { partOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import type { BoxOffice } from "./box-office.ts";
import type { Office } from "./office.ts";
import type { Catalogue } from "../halls/catalogue.ts";
import type { Show } from "../halls/show.ts";
import { WIDER_STATE } from "../ticketing-versions.ts";

/** Owner of the box office's state. */
export interface TicketingState {
  readonly catalogue: Catalogue;
  readonly office: BoxOffice & Pick<Office, "outageWatch">;
}

/**
 * Stores entities that belong to shows.
 *
 * @param partsMax upper bound of the keys within a show
 * @param fields fields of an entity, with its key within the show
 */
export function partOfShows<Fields extends StoredFields>(
  kind: string,
  partsMax: number,
  fields: Fields,
  listOf: (show: Show) => Iterable<Unchanged<StateOf<Fields>>>,
  restore: (show: Show, one: StateOf<Fields>) => void,
  versions: Pick<StatePart<unknown>, "since" | "until"> = { since: WIDER_STATE },
): StatePart<TicketingState> {
  return partOf(
    new StoredEntity(kind, { ofShow: ownerKey(partsMax), ...fields }),
    ({ office: { shows } }: TicketingState) =>
      [...shows.values()].flatMap((show) =>
        Array.from(listOf(show), (one) => ({ ...one, ofShow: show.terms.id })),
      ),
    ({ office: { shows } }, { ofShow, ...one }) =>
      restore(shows.get(ofShow as number)!, one as StateOf<Fields>),
    versions,
  );
}
