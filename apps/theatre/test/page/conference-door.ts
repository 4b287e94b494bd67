import type { Catalogue } from "../../page/box-office/products/catalogue.ts";
import { entrancesOf } from "../../page/tickets/door-entrances.ts";
import { type CodedTicket, DoorList, type KnownTicket } from "../../page/tickets/door-list.ts";
import {
  type Conference,
  DAY,
  EARLY,
  EARLY_BIRD,
  line,
  PASS,
  RUST,
  SATURDAY,
  shirt,
  showId,
  SMALL,
  SUNDAY,
  workshop,
} from "../conference.ts";
import { operator } from "../extended-office.ts";

const product = (quotas: number[], parentTicketId?: string): Partial<KnownTicket> => ({
  quotas,
  ...(parentTicketId !== undefined && { parentTicketId }),
});
export const TICKETS: readonly Partial<KnownTicket>[] = [
  product([SATURDAY, SUNDAY, EARLY]),
  product([SATURDAY, SUNDAY]),
  product([SUNDAY]),
  product([RUST], "1"),
  product([SMALL], "1"),
  product([SMALL], "1"),
];

export const catalogueOf = ({ play }: Conference): Catalogue =>
  play.ask(operator, "Products", { showId }).reply as unknown as Catalogue;
export const coded = (ticketId: number): CodedTicket => ({ showId, ticketId: String(ticketId), issue: 0 });

/** Sells `TICKETS`, and gives them to a door. */
export function doorOf(conference: Conference): DoorList {
  conference.buy(line(EARLY_BIRD, 1, workshop, shirt, shirt), line(PASS), {
    ...line(DAY),
    sectionNumber: SUNDAY,
  });
  const list = new DoorList();
  const plain = {
    status: "valid",
    isInside: false,
    sectionNumber: 1,
    rowName: "",
    label: "",
    priceName: "",
  } as const;
  list.takeEntrances(showId, entrancesOf(catalogueOf(conference), false));
  list.takeAll(
    showId,
    TICKETS.map((ticket, at) => ({ ...plain, ...coded(at + 1), ...ticket })),
  );
  return list;
}
