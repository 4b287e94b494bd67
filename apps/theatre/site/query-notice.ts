import type { Html } from "@lockstep/host/features/pages/html";
import type { FastifyRequest } from "fastify";
import { notice } from "./layout.ts";
import type { Site } from "./site.ts";

/** Sentences that a page shows when its address names them; true for good news. */
const NOTICES = {
  timedOut: false,
  paymentFailed: false,
  belowMinimum: false,
  reservationNotPaid: false,
  paymentLate: false,
  ticketsNotPaid: false,
  ticketsPaidLate: false,
  refused: false,
  linkExpired: false,
  noneChosen: false,
  oneOrderOnly: false,
  subscriptionKept: false,
  changeAtBoxOffice: false,
  accountMistyped: false,
  accountUnreachable: false,
  seatNotDropped: false,
  accountSaved: true,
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

/** Writes the sentence that `?said=` names: one of the site's own, or the rejection of an extension. */
export function noticeFromQuery(site: Site, request: FastifyRequest): Html | undefined {
  const { language } = site.visit(request);
  const { said: key } = request.query as { readonly said: keyof typeof NOTICES };
  return Object.hasOwn(NOTICES, key)
    ? notice(language.say(key), NOTICES[key])
    : notice(site.questions.explain(key, language));
}
