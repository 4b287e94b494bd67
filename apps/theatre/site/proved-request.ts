import type { FastifyReply, FastifyRequest } from "fastify";
import type { Guest } from "./guests.ts";
import { proofPage } from "./pages/proof.ts";
import { refusalQuery } from "./refusals.ts";
import type { Site } from "./site.ts";

interface Attempt {
  /** Sends the guest's command. @returns the address of the next page */
  readonly act: () => Promise<string>;
  /** Returns the address of the page that explains a refusal. */
  readonly refused: (query: URLSearchParams) => string;
}

/**
 * Answers a form by which a guest gets seats. If the show asks for a proof against programs, the answer is a page that
 * solves the task and sends the form again.
 */
export async function answerProved(
  site: Site,
  request: FastifyRequest<{ readonly Body: URLSearchParams }>,
  reply: FastifyReply,
  guest: Guest,
  { act, refused }: Attempt,
): Promise<FastifyReply> {
  const { body: form } = request;
  if (site.proofs.check(guest.accountId, form.get("proof") ?? "")) await site.guests.confirm(guest);
  const outcome = await act().catch(refusalQuery);
  if (typeof outcome === "string") return reply.redirect(outcome, 303);
  if (outcome.get("refused") !== "PROOF_NEEDED") return reply.redirect(refused(outcome), 303);
  return site.send(
    request,
    reply,
    proofPage(site.visit(request), form, site.proofs.challenge(guest.accountId)),
  );
}
