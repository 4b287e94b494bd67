import type { FastifyError, FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import type {} from "@lockstep/gateway/http/problem-answers"; // app.errorPage
import { toProblem } from "@lockstep/gateway/requests/to-problem";
import { html } from "@lockstep/host/features/pages/html";
import type { Texts } from "./language.ts";
import { notice } from "./layout.ts";
import type { Site } from "./site.ts";

const RETRY_S = 5;

interface Failure {
  readonly status: number;
  readonly code: string;
}

/** Answers the errors of the site's routes, and a browser's request for an unknown address, in the venue's design. */
export function answerErrorsWithPages(app: FastifyInstance, site: Site): void {
  function send(request: FastifyRequest, reply: FastifyReply, failure: Failure): Promise<FastifyReply> {
    const { language } = site.visit(request);
    const [title, text] = textsOf(failure, request.method);
    // While the nodes elect a leader, a page that only reads tries again by itself.
    const refreshS = failure.status >= 500 && request.method === "GET" ? RETRY_S : undefined;
    const body = html`${notice(language.say(text))}
      <p class="more">
        <a class="button" href="${site.venue.home}">${language.say("toProgramme")}</a>
        <a class="button quiet" href="/tickets">${language.say("yourTickets")}</a>
      </p>`;
    return site.send(request, reply.code(failure.status), { title: language.say(title), refreshS, body });
  }

  app.setErrorHandler<FastifyError>((error, request, reply) =>
    send(request, reply, toProblem(error, request.log)),
  );
  if (site.venue.home !== "/") return; // An unknown address then belongs to the application, not to its site.
  app.errorPage.send = async (request, reply, failure) => {
    await site.liveVenue.refresh();
    await send(request, reply, failure);
  };
}

function textsOf(
  { status, code }: Failure,
  method: string,
): readonly [title: keyof Texts, text: keyof Texts] {
  if (code === "UNKNOWN_SHOW") return ["notFound", "unknownShow"];
  if (code === "RATE_LIMITED") return ["troubleTitle", "tooMany"];
  // Trying a wrong address again would not help.
  const isWrongAddress = status === 404 || (status < 500 && method !== "POST");
  return isWrongAddress ? ["notFound", "wrongAddress"] : ["troubleTitle", "trouble"];
}
