import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import {
  type GuestTicket,
  hasQuestions,
  purchasesOf,
  type TicketsOfPerformance,
  withAddOns,
} from "../guest-tickets.ts";
import { notice, type Page } from "../layout.ts";
import { noticeFromQuery } from "../query-notice.ts";
import { sayingOf, sentenceOf } from "../refusals.ts";
import { FORM, PAGE } from "../route-options.ts";
import type { Site } from "../site.ts";
import { answersFor, areSame, complaintAbout, type Demand } from "./answers.ts";
import type { AttendeeLinks } from "./attendee-links.ts";
import { attendeePage, buyerAnswersPage, digestOf, questionnaireOf } from "./attendee-pages.ts";

interface AnswerRoute {
  readonly Params: { readonly showId?: string; readonly key?: string };
  readonly Body: URLSearchParams;
}
type AnswerRequest = FastifyRequest<AnswerRoute>;

/** Tickets that a visitor may answer for, with their page. */
interface Opened {
  readonly held: TicketsOfPerformance;
  readonly page: (shown: Parameters<typeof attendeePage>[2]) => Page;
}

/** Pages on which buyers and attendees answer the questions of tickets. */
export function attendeeRoutes(app: FastifyInstance, site: Site, links: AttendeeLinks): void {
  /** Adds a page and its form. @param gone the address for a visitor who may open nothing */
  function route(
    path: string,
    demand: Demand,
    gone: string,
    open: (request: AnswerRequest) => Promise<Opened | undefined>,
  ): void {
    app.get<AnswerRoute>(path, PAGE, async (request, reply): Promise<FastifyReply> => {
      const opened = await open(request);
      if (opened === undefined) return reply.redirect(gone, 303);
      return site.send(
        request,
        reply,
        opened.page({ said: noticeFromQuery(site, request), typed: undefined }),
      );
    });
    app.post<AnswerRoute>(path, FORM, async (request, reply): Promise<FastifyReply> => {
      const opened = await open(request);
      if (opened === undefined) return reply.redirect(gone, 303);
      const complaint = await storeAnswers(site, request, opened.held, demand);
      if (complaint === undefined) {
        return reply.redirect(`${site.visit(request).path}?said=answersSaved`, 303);
      }
      return site.send(request, reply, opened.page({ said: notice(complaint), typed: request.body }));
    });
  }

  route("/tickets/:showId/answers", "answered", "/tickets", async (request) => {
    const { performances, orders } = await purchasesOf(site, request);
    const found = performances.find(
      ({ performance: { show } }) =>
        String(show.showId) === request.params.showId && show.phase !== "cancelled",
    );
    const tickets = found?.tickets.filter(hasQuestions) ?? [];
    if (found === undefined || tickets.length === 0) return undefined;
    const held = { ...found, tickets };
    const visit = site.visit(request, [found.performance]);
    const linkOf = ({ orderId, ticketId }: GuestTicket): string | undefined => {
      const order = orders.find((each) => each.orderId === orderId);
      return order && `${visit.origin}/attendees/${links.keyFor(order, ticketId)}`;
    };
    return { held, page: (shown) => buyerAnswersPage(visit, held, linkOf, shown) };
  });

  route("/attendees/:key", "all", "/tickets?said=attendeeLinkEnded", async (request) => {
    const held = await links.find(request.params.key!);
    return (
      held && { held, page: (shown) => attendeePage(site.visit(request, [held.performance]), held, shown) }
    );
  });
}

/** Stores the answers of each ticket that the form has changed, and that are fit. @returns the first complaint */
async function storeAnswers(
  site: Site,
  request: AnswerRequest,
  { performance, tickets }: TicketsOfPerformance,
  demand: Demand,
): Promise<string | undefined> {
  const { body: form } = request;
  const { language } = site.visit(request, [performance]);

  async function store(ticket: GuestTicket): Promise<string | undefined> {
    const { ticketId, accountId } = ticket;
    const questionnaire = questionnaireOf(ticket);
    const answers = answersFor(questionnaire, form);
    // The attendee may have answered since the buyer opened the page.
    const isUntouched = form.get(`shown-${ticketId}`) === digestOf(answers);
    if (isUntouched && demand !== "all") return undefined;
    const complaint = complaintAbout(language, questionnaire, form, demand);
    if (complaint !== undefined || isUntouched || areSame(answers, ticket.answers)) return complaint;
    // The office lets the venue rename a used ticket, and the venue's account has those from the counter.
    const { enteredAt } = await site.staff.query("ticketing.ticket", { ticketId });
    if (enteredAt !== undefined) return language.say("answersClosed");
    if (ticket.answers.length === 0) await site.limits.countEntry(request); // It takes a personal key.
    try {
      const { office } = await site.guests.ownerOf(accountId);
      await office.command("ticketing.set-answers", { ticketId, answers });
      return undefined;
    } catch (error) {
      return sentenceOf(site, language, sayingOf(site, language, error));
    }
  }

  const complaints: string[] = [];
  for (const ticket of withAddOns(tickets)) {
    const complaint = await store(ticket);
    if (complaint !== undefined) {
      complaints.push(
        `${language.say("ticketNumber", { number: ticket.parentTicketId ?? ticket.ticketId })}: ${complaint}`,
      );
    }
  }
  return complaints[0];
}
