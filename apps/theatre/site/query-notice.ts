import type { Html } from "@lockstep/host/features/pages/html";
import type { FastifyRequest } from "fastify";
import { notice } from "./layout.ts";
import type { Performance } from "./programme.ts";
import type { Site } from "./site.ts";
import { isReason } from "./refusals.ts";

/** Sentences that a page shows when its address names them; true for good news. */
const NOTICES = {
  seatsCancelled: false,
  subscriptionReduced: false,
  paymentFailed: false,
  belowMinimum: false,
  reservationNotPaid: false,
  paymentLate: false,
  ticketsNotPaid: false,
  ticketsPaidLate: false,
  refused: false,
  linkExpired: false,
  noneChosen: false,
  returnsClosed: false,
  exchangedLate: false,
  subscriptionKept: false,
  changeAtBoxOffice: false,
  accountMistyped: false,
  accountUnreachable: false,
  seatNotDropped: false,
  attendeeLinkEnded: false,
  exchangeOneKind: false,
  minimumKept: false,
  answersSaved: true,
  invoiced: true,
  accountSaved: true,
  codeApplied: true,
  linksWithdrawn: true,
  keptCopy: true,
  thanks: true,
  alreadyPaid: true,
  reservationCancelled: true,
  ticketsSent: true,
  givenBack: true,
  exchanged: true,
  offered: true,
  withdrawn: true,
} as const;

/** Writes the sentence that `?said=` names: one of the site's own, or the reason for a rejection. */
export function noticeFromQuery(
  site: Site,
  request: FastifyRequest,
  about: readonly Performance[] = [],
): Html | undefined {
  const { language } = site.visit(request, about);
  const key = String((request.query as { readonly said?: unknown }).said);
  if (isNotice(key)) return notice(language.say(key), NOTICES[key]);
  return notice(isReason(key) ? language.say(key) : site.questions.explain(key, language));
}

const isNotice = (key: string): key is keyof typeof NOTICES => Object.hasOwn(NOTICES, key);
