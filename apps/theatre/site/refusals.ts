import { RejectedError } from "@lockstep/gateway/problem";
import { type Html } from "@lockstep/host/features/pages/html";
import type { Texts } from "./language.ts";
import { notice, type Visit } from "./layout.ts";
import type { Performance } from "./programme.ts";
import type { Site } from "./site.ts";

/** Refusals about one seat, whose value is the seat's index. */
const ABOUT_A_SEAT: Readonly<Record<string, keyof Texts>> = {
  SEAT_TAKEN: "seatTaken",
  SEAT_NOT_FOR_SALE: "seatNotForSale",
  LEAVES_SINGLE_SEAT: "leavesSingleSeat",
  KEPT_FOR_WHEELCHAIRS: "keptForWheelchairs",
};
const OTHERS: Readonly<Record<string, keyof Texts>> = {
  NOT_TOGETHER: "notTogether",
  NO_SEATS: "noSeats",
  HELD_TOO_LONG: "heldTooLong",
  UNKNOWN_VOUCHER: "badCode",
  VOUCHER_USED_UP: "badCode",
  SALE_PAUSED: "salePaused",
  SALE_CLOSED: "saleClosed",
  SHOW_CANCELLED: "cancelledLong",
  HOLD_TIMED_OUT: "timedOut",
  HOLD_VOIDED: "timedOut",
  UNKNOWN_HOLD: "timedOut",
  RATE_LIMITED: "tooMany",
  badContact: "badContact",
  nameTooLong: "nameTooLong",
};

/** Writes a refusal of the office into the address of the page that explains it, so that a reload repeats nothing. */
export function refusalQuery(error: unknown): URLSearchParams {
  if (!(error instanceof RejectedError)) throw error;
  return new URLSearchParams({ refused: error.code, value: `${Number(error.problem["value"] ?? 0)}` });
}

/** Explains a refusal that `refusalQuery` wrote; undefined if the address has none. */
export async function explain(
  { language }: Visit,
  query: Readonly<Record<string, unknown>>,
  { programme, questions }: Site,
  performance: Performance,
): Promise<Html | undefined> {
  const { refused, value } = query;
  if (typeof refused !== "string" || refused in Object.prototype) return undefined;
  const count = Number(value);
  const aboutSeat = ABOUT_A_SEAT[refused];
  if (aboutSeat !== undefined) {
    return notice(
      language.say(aboutSeat, { seat: language.place(await programme.placeOf(performance, count)) }),
    );
  }
  if (refused === "ACCOUNT_LIMIT") {
    return notice(language.say(count === 0 ? "accountFull" : "accountLimit", { count }));
  }
  if (refused === "SOLD_OUT") return notice(language.say(count === 0 ? "soldOut" : "notEnough", { count }));
  if (refused === "NOT_ON_SALE") {
    const { onSaleAt } = performance.show;
    return notice(language.say("onSaleFrom", { time: language.moment(onSaleAt, performance.timeZone) }));
  }
  return notice(
    questions.explain(refused, language, count || 0) ?? language.say(OTHERS[refused] ?? "refused"),
  );
}
