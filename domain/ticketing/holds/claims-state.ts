import { StoredRows } from "../../contract/services/state/stored-columns.ts";
import { type StatePart, wants } from "../../contract/services/state/stored-state.ts";
import { noSeat } from "../halls/show.ts";
import { ticketFields, type TicketsCopy } from "../tickets/ticket-table.ts";
import { HoldStatus } from "../ticketing-messages.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import { WIDER_STATE } from "../ticketing-versions.ts";
import { holdFields, type HoldsCopy, storedNote } from "./hold-table.ts";
import { isBlank } from "./hold.ts";
import { noSection } from "./places.ts";

/** Holds, with their seats while they are pending. */
export const holdsPart: StatePart<TicketingState> = {
  write({ office }, writer, version) {
    if (!wants(writer, "hold")) return;
    const { holds } = office;
    const rows = new StoredRows(holdFields, version);
    for (const slot of holds.slotsById()) {
      writer.entity("hold", holds.id[slot]);
      rows.write(writer, holds, slot);
      if (version >= WIDER_STATE) {
        storedNote.write(writer, version, holds.noteOf(slot));
        writer.number("placedAt", holds.placedAt[slot]);
      }
      if (holds.firstSeat[slot] === noSeat) continue;
      const show = office.holds.showAt(slot);
      for (let seat = holds.firstSeat[slot]; seat !== noSeat; seat = show.seatAfter(seat)) {
        writer.number("seat", seat);
      }
    }
  },

  read({ office }, reader, version) {
    const { holds } = office;
    const rows = new StoredRows(holdFields, version);
    for (let holdId = reader.entity("hold"); holdId !== undefined; holdId = reader.entity("hold")) {
      const slot = holds.restore(holdId);
      rows.read(reader, holds, slot);
      if (version >= WIDER_STATE) {
        const note = storedNote.read(reader, version);
        if (!Object.values(note).every(isBlank)) holds.notes.set(holdId, note);
        holds.placedAt[slot] = reader.number("placedAt");
      }
      if (holds.status[slot] !== HoldStatus.Pending) continue;
      holds.pendingCount++;
      const show = office.holds.showAt(slot);
      const count = holds.count[slot];
      if (holds.byOffice[slot] === 0) {
        show.countSeats(holds.accountId[slot], holds.known(holdId).countedSeats);
      }
      if (holds.area[slot] !== noSection) {
        show.countHold(holds.placesOf(slot), 1, 0);
        continue;
      }
      const seats = Int32Array.from({ length: count }, () => reader.number("seat"));
      holds.firstSeat[slot] = seats[0];
      show.holdSeats(seats, count, holdId);
    }
  },

  copy: ({ office }, copy) => ({
    holds: office.holds.copyState(copy),
    nextSeats: Array.from(office.shows, ([showId, { nextSeat }]) => [showId, copy(nextSeat)] as const),
  }),

  adopt({ office }, copied) {
    const { holds, nextSeats } = copied as { holds: HoldsCopy; nextSeats: [number, Int32Array][] };
    office.holds.adoptState(holds);
    for (const [showId, nextSeat] of nextSeats) office.shows.get(showId)!.nextSeat = nextSeat;
  },
};

/** Tickets. Sold seats and counts follow from them. */
export const ticketsPart: StatePart<TicketingState> = {
  write({ office: { tickets } }, writer, version) {
    const rows = new StoredRows(ticketFields, version);
    for (let ticketId = tickets.next(0); ticketId !== 0; ticketId = tickets.next(ticketId)) {
      writer.entity("ticket", ticketId);
      rows.write(writer, tickets.pageOf(ticketId), tickets.rowOf(ticketId));
    }
  },

  read({ office }, reader, version) {
    const { tickets } = office;
    const rows = new StoredRows(ticketFields, version);
    for (let id = reader.entity("ticket"); id !== undefined; id = reader.entity("ticket")) {
      rows.read(reader, tickets.makeRoom(id), tickets.rowOf(id));
      const { isValid, isCounted, showId, accountId, section, seat, priceType } = tickets.known(id);
      if (!isValid) continue;
      tickets.validCount++;
      const show = office.shows.get(showId)!;
      if (isCounted) show.countSeats(accountId, 1);
      if (seat !== noSeat) show.restoreSold(seat, id);
      else {
        show.countPlaces(priceType, section, 0, 1);
      }
    }
  },

  copy: ({ office }, copy) => office.tickets.copyState(copy),
  adopt: ({ office }, copied) => office.tickets.adoptState(copied as TicketsCopy),
};
