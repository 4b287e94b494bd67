import type { FastifyInstance } from "fastify";
import { answerProved } from "../proved-request.ts";
import { GUEST_FORM } from "../route-options.ts";
import type { Site } from "../site.ts";
import { wantedIn } from "./product-list.ts";

interface ProductRoute {
  readonly Params: { readonly showId: string };
  readonly Body: URLSearchParams;
}

/** The form by which guests put products into their cart. */
export function productRoutes(app: FastifyInstance, site: Site): void {
  const { programme, guests } = site;

  app.post<ProductRoute>("/shows/:showId/products", GUEST_FORM, async (request, reply) => {
    const { body: form } = request;
    const performance = await programme.performance(Number(request.params.showId));
    const { showId } = performance.show;
    if (performance.isOver) return reply.redirect(`/shows/${showId}`, 303);
    // The address keeps the choice, which has nothing personal.
    const typed = [...form].filter(([name, value]) => /^(count|option|addon)-/.test(name) && value !== "");
    const refused = (query: Iterable<[string, string]>): string =>
      `/shows/${showId}?${new URLSearchParams([...query, ...typed]).toString()}`;
    const lines = wantedIn(form, performance);
    if (lines === undefined || lines.length === 0) {
      return reply.redirect(refused([["refused", lines ? "noProducts" : "COUNT_OUT_OF_RANGE"]]), 303);
    }
    const count = lines.reduce((sum, { ticketCount }) => sum + ticketCount, 0);
    if (!(await site.mayHold(request, count))) {
      return reply.redirect(refused([["refused", "RATE_LIMITED"]]), 303);
    }
    const guest = await guests.welcome(request, reply);
    return answerProved(site, request, reply, guest, {
      async act() {
        const { accountId, office } = guest;
        site.countHeld(
          request,
          await office.command("ticketing.hold-products", { showId, accountId, lines }),
        );
        return "/cart";
      },
      refused(query) {
        programme.forget(showId); // The last place may just have gone.
        return refused(query);
      },
    });
  });
}
