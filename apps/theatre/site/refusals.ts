import { RejectedError } from "@lockstep/gateway/problem";
import { type Html } from "@lockstep/host/features/pages/html";
import type { Language, Texts } from "./language.ts";
import { notice, type Visit } from "./layout.ts";
import { boundTexts, productOf } from "./products/catalogue.ts";
import type { Performance } from "./programme.ts";
import type { Site } from "./site.ts";

/** Refusals about one seat, whose value is the seat's index. */
const ABOUT_A_SEAT: Readonly<Record<string, keyof Texts>> = {
  SEAT_TAKEN: "seatTaken",
  SEAT_NOT_FOR_SALE: "seatNotForSale",
  LEAVES_SINGLE_SEAT: "leavesSingleSeat",
  KEPT_FOR_WHEELCHAIRS: "keptForWheelchairs",
};

/** Refusals whose value is the number of a product. */
const ABOUT_A_PRODUCT: Readonly<Partial<Record<keyof Texts, readonly string[]>>> = {
  addOnAlone: ["ADD_ON_ALONE"],
  addOnMissing: ["ADD_ON_MISSING"],
  optionNeeded: ["OPTION_NEEDED"],
  productNeedsCode: ["PRODUCT_NEEDS_CODE"],
  productNotOnSale: ["PRODUCT_NOT_ON_SALE", "UNKNOWN_PRODUCT"],
  productSoldOut: ["PRODUCT_SOLD_OUT"],
  staffPrice: ["STAFF_ONLY_PRICE"],
  tooFewOfProduct: ["TOO_FEW_OF_PRODUCT"],
  tooManyOfProduct: ["TOO_MANY_OF_PRODUCT"],
};

/** Texts that need no value, with the rejections that each explains. `explain` is more precise for some. */
const REASONS: Readonly<Partial<Record<keyof Texts, readonly string[]>>> = {
  ...ABOUT_A_PRODUCT,
  accountSuspended: ["ACCOUNT_SUSPENDED"],
  addOnParted: ["ADD_ON_PARTED"],
  alreadyPaid: ["HOLD_POSTED"],
  amountChanged: ["PRICE_CHANGED", "PRICE_ABOVE_CAP"],
  amountUnpayable: ["AMOUNT_OUT_OF_RANGE", "INSUFFICIENT_FUNDS"],
  answerMissing: ["ANSWER_MISSING"],
  badCode: ["UNKNOWN_VOUCHER", "VOUCHER_USED_UP"],
  badContact: ["badContact", "NAME_EMPTY"],
  cancelledLong: ["SHOW_CANCELLED"],
  codeSpent: ["VOUCHER_SPENT"],
  giftEnded: ["TRANSFER_ENDED"],
  heldTooLong: ["HELD_TOO_LONG"],
  nameTooLong: ["nameTooLong"],
  noMoreTime: ["HOLD_ALREADY_EXTENDED", "NOT_EXTENDABLE", "PAY_BY_OUT_OF_RANGE"],
  noProducts: ["noProducts"],
  noSeats: ["NO_SEATS"],
  noSuchPrice: ["UNKNOWN_PRICE_TYPE"],
  notAdmitted: ["NOT_ADMITTED", "NOT_IN_QUEUE"],
  notPaidTogether: ["NOT_PAID_TOGETHER"],
  notTogether: ["NOT_TOGETHER"],
  notYetOnSale: ["NOT_ON_SALE"],
  offerGone: ["NOT_OFFERED"],
  oneOrderOnly: ["NOT_ONE_ACCOUNT", "NOT_ONE_PURCHASE"],
  otherOrganiser: ["OTHER_SHOW"],
  outOfDate: [
    "NO_QUEUE",
    "PROOF_NEEDED",
    "UNDECLARED_CUSTOM_FIELD",
    "OTHER_KIND_OF_HOLD",
    "UNKNOWN_LINE",
    "UNKNOWN_ORDER",
    "UNKNOWN_QUESTION",
    "UNKNOWN_PAYMENT",
    "UNKNOWN_SERIES",
    "UNKNOWN_ACCOUNT",
    "NOT_OWNER",
  ],
  overLimit: ["ACCOUNT_LIMIT"],
  paymentUnderWay: ["PAYMENT_UNDER_WAY"],
  refundUnavailable: ["REFUND_NOT_COVERED"],
  saleClosed: ["SALE_CLOSED"],
  salePaused: ["SALE_PAUSED"],
  seatsReleased: ["HOLD_VOIDED"],
  seatsUnavailable: [
    ...Object.keys(ABOUT_A_SEAT),
    "SOLD_OUT",
    "UNKNOWN_SEAT",
    "UNKNOWN_SECTION",
    "SEAT_REPEATED",
    "NOT_EXCHANGEABLE",
  ],
  showBegun: ["SHOW_BEGUN"],
  subscriptionIncomplete: ["BOUGHT_TOGETHER"],
  ticketGone: ["UNKNOWN_TICKET", "TICKET_REFUNDED"],
  ticketUsed: ["TICKET_USED"],
  timedOut: ["HOLD_TIMED_OUT", "UNKNOWN_HOLD"],
  tooBusy: ["LIMIT_REACHED", "OVERLOADED"],
  tooFewWheelchairs: ["TOO_FEW_FOR_WHEELCHAIRS"],
  tooMany: ["RATE_LIMITED"],
  trouble: ["FORBIDDEN", "SKIPPED", "UNSUPPORTED"],
  unknownShow: ["UNKNOWN_SHOW"],
  wrongCount: ["COUNT_OUT_OF_RANGE"],
};
const TEXT_OF = new Map(
  Object.entries(REASONS).flatMap(([key, codes]) => codes.map((code) => [code, key as keyof Texts] as const)),
);

/** Names the text that tells a guest the reason for a rejection; undefined for one that guests do not meet. */
export const reasonFor = (code: string): keyof Texts | undefined => TEXT_OF.get(code);

/** True if a text is the reason for some rejection. */
export const isReason = (key: string): key is keyof Texts => Object.hasOwn(REASONS, key);

export const isAboutSeat = (code: string): boolean => Object.hasOwn(ABOUT_A_SEAT, code);

/** Returns the value of `?said=` that explains a rejection. @throws the error, if it is no rejection */
export function sayingOf({ questions }: Site, language: Language, error: unknown): string {
  if (!(error instanceof RejectedError)) throw error;
  const { code } = error;
  return questions.explain(code, language) === undefined ? (reasonFor(code) ?? "refused") : code;
}

/** Writes the sentence for what `sayingOf` has returned. */
export const sentenceOf = ({ questions }: Site, language: Language, saying: string): string =>
  questions.explain(saying, language) ?? language.say(isReason(saying) ? saying : "refused");

/** Explains a refusal about a product, which it names unless that is secret; undefined for any other refusal. */
export function productRefusal(
  language: Language,
  performance: Performance,
  code: string,
  value: unknown,
): string | undefined {
  const key = reasonFor(code);
  if (key === undefined || !Object.hasOwn(ABOUT_A_PRODUCT, key)) return undefined;
  const product = productOf(performance, Number(value));
  if (product === undefined || product.isLocked || product.isStaffOnly) return language.say(key);
  const bounds = key === "tooFewOfProduct" || key === "tooManyOfProduct" ? boundTexts(language, product) : [];
  return [`${product.name || language.say("normalPrice")}:`, language.say(key), ...bounds].join(" ");
}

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
    productRefusal(language, performance, refused, value) ??
      questions.explain(refused, language, count || 0) ??
      language.say(reasonFor(refused) ?? "refused"),
  );
}
