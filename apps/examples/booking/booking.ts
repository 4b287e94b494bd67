import { defineService, group, table, u32, u53, utf8 } from "lockstep";

const bookingId = u32("number of the booking");
const room = utf8(40, "name of the room");
const principalId = u32("principal who has booked");
const booking = {
  room,
  startsAtUs: u53("start of the booking", "microseconds since 1970"),
  endsAtUs: u53("end of the booking", "microseconds since 1970"),
  guest: utf8(100, "name of the guest"),
};

export const application = defineService({
  name: "booking",
  module: import.meta.url,
  version: 2,
  doc: "Books rooms, each for one guest at a time.",
  state: {
    lastId: u32("number of the newest booking"),
    bookings: table(bookingId, { ...booking, principalId }, { byRoom: ["room", "endsAtUs"] }),
  },
  commands: {
    Book: {
      doc: "Books a room for a time.",
      fields: booking,
      reply: { bookingId },
      example: { room: "Garden", guest: "Ada", startsAt: "2099-03-01T14:00Z", endsAt: "2099-03-01T16:00Z" },
      handle(wanted, { state, now, principalId, publish, reject, schedule }) {
        const { room, startsAtUs, endsAtUs } = wanted;
        if (startsAtUs < now || endsAtUs <= startsAtUs) return reject("BadTime");
        // Bookings of a room never overlap, so only the first that ends after the start can be in the way.
        const [next] = state.bookings.find("byRoom", { room, endsAtUs: { gt: startsAtUs } }, { limit: 1 });
        if (next !== undefined && next[1].startsAtUs < endsAtUs) return reject("RoomIsTaken", next[0]);
        const bookingId = ++state.lastId;
        state.bookings.set(bookingId, { ...wanted, principalId });
        schedule("BookingEnds", endsAtUs, bookingId);
        publish("Booked", { principalId, bookingId, ...wanted });
        return { bookingId };
      },
    },
    Cancel: {
      doc: "Cancels a booking, so that the room is free again.",
      fields: { bookingId },
      handle({ bookingId }, { state, cancel, publish, reject }) {
        if (!state.bookings.delete(bookingId)) return reject("UnknownBooking", bookingId);
        cancel("BookingEnds", bookingId);
        publish("Cancelled", { bookingId });
      },
    },
  },
  queries: {
    Bookings: {
      doc: "Lists the bookings of a room that have not ended. Only the caller's own ones name the guest.",
      fields: { room },
      reply: { bookings: group(1_000, "the earliest first", { bookingId, ...booking }) },
      handle({ room }, { state, principalId }) {
        const bookings = state.bookings
          .find("byRoom", { room }, { limit: 1_000 })
          .map(([bookingId, each]) => {
            return { ...each, bookingId, guest: each.principalId === principalId ? each.guest : "" };
          });
        return { bookings };
      },
    },
  },
  timers: {
    BookingEnds: {
      handle({ key: bookingId }, { state }) {
        state.bookings.delete(bookingId);
      },
    },
  },
  events: {
    Booked: { private: true, fields: { principalId, bookingId, ...booking } },
    Cancelled: { fields: { bookingId } },
  },
  rejections: {
    BadTime: "A booking must begin in the future, and end after it begins.",
    RoomIsTaken: "The room is taken at that time by booking {value}.",
    UnknownBooking: "Booking {value} does not exist, or has ended.",
  },
});
