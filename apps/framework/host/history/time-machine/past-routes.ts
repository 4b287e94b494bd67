import { join } from "node:path";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import { Role } from "@lockstep/domain/contract/context";
import { readMoment } from "@lockstep/domain/contract/values/moment";
import type { GatewayPlugin, RouteAccess } from "@lockstep/gateway/gateway-plugin";
import type {} from "@lockstep/gateway/http-server"; // request.principal
import { Problem } from "@lockstep/gateway/problem";
import { READ_PARAMETERS } from "@lockstep/gateway/requests/request-options";
import type { Application } from "../../application.ts";
import { shellWord, toolCommandOf } from "../../node/options/command-lines.ts";
import type { NodeOptions } from "../../node/options/options.ts";
import type { PastAnswer } from "./past-messages.ts";
import { PAST_REPLIES } from "./past-replies.ts";
import { reached } from "./reached.ts";
import { revealedActions, revealedMoment } from "./revealed-past.ts";
import { TimeMachine } from "./time-machine.ts";

/**
 * Routes for operators that show past states:
 *
 * - `GET /v1/past`: the range of positions; with `?at=2027-01-31T09:30:00Z` also the `position` at that time
 * - `GET /v1/past/actions?before=64`: commands of operators, the newest first
 * - `GET /v1/past/64`: the command at that position, its reply, its events and its changes
 * - `GET /v1/past/64/exchange/book?marketId=2`: any query of a contract, answered from the state after that position
 */
export function pastRoutes(application: Application, { data, node }: NodeOptions): GatewayPlugin {
  return async (app) => {
    const directory = join(data, `node-${node}`);
    const machine = new TimeMachine(application, directory);
    const replay = `${toolCommandOf(application)} replay --data ${shellWord(directory)} --break-at`;
    const { catalog } = app.cluster;
    const route = (kind: keyof typeof PAST_REPLIES): object => ({
      schema: { reply: PAST_REPLIES[kind] },
      config: { access: FOR_OPERATORS },
    });
    const { personalData } = app;
    app.addHook("onClose", () => machine.stop());

    app.get<{ Querystring: { at?: string } }>("/v1/past", route("range"), async ({ query: { at } }) => {
      const timeUs = at === undefined ? undefined : readMoment(at);
      if (typeof timeUs === "string") {
        throw new Problem("INVALID_PARAMETER", `Give ${timeUs}.`, { field: "at" });
      }
      const found = timeUs === undefined ? undefined : await machine.ask({ kind: "position", timeUs });
      const position = found && expect(found, "position").position;
      return { ...expect(await machine.ask({ kind: "range" }), "range").range, replay, position };
    });
    app.get<{ Querystring: { before?: string } }>("/v1/past/actions", route("actions"), async (request) => {
      const { before } = request.query;
      const from = before === undefined ? undefined : positionOf(before);
      const { found } = expect(await machine.ask({ kind: "actions", before: from }), "actions");
      return personalData === undefined ? found : revealedActions(found, personalData);
    });
    app.get<{ Params: { position: string } }>("/v1/past/:position", route("moment"), async (request) => {
      const position = positionOf(request.params.position);
      await reached(app.cluster.port, position);
      const { moment } = expect(await machine.ask({ kind: "moment", position }), "moment");
      return personalData === undefined ? moment : revealedMoment(moment, personalData);
    });
    app.get<{ Params: { position: string; service: string; query: string } }>(
      "/v1/past/:position/:service/:query",
      route("query"),
      async (request, reply) => {
        const { principalId, roles } = request.principal!;
        const { service, query } = request.params;
        const position = positionOf(request.params.position);
        await reached(app.cluster.port, position);
        const asked = catalog
          .request("query", `${service}.${query}`)
          .encodeParameters(fieldsOf(request.query as Record<string, unknown>))
          .slice();
        if (personalData?.lacksKeysFor(viewOf(asked), 0) === true) {
          throw new Problem(
            "OVERLOADED",
            personalData.keeper.failure ?? "This node is repairing its keyring; retry.",
          );
        }
        const message = personalData?.encryptQuery(asked) ?? asked;
        const answered = expect(
          await machine.ask({ kind: "query", position, message, principalId, roles }),
          "reply",
        );
        const answer = catalog.answer(personalData?.revealMessage(answered.message) ?? answered.message);
        reply.header("x-log-position", position);
        if (answer.kind === "reply") return answer.body;
        return reply.code(answer.problem.status).type("application/problem+json").send(answer.problem);
      },
    );
  };
}

/** Returns the fields without the client's options for freshness, which have no meaning for a past state. */
function fieldsOf(parameters: Readonly<Record<string, unknown>>): Record<string, unknown> {
  const fields = { ...parameters };
  for (const name of READ_PARAMETERS) delete fields[name];
  return fields;
}

const FOR_OPERATORS: RouteAccess = {
  roles: Role.Operator,
  right: "operate",
  refusal: "Only operators may see past states: they show all accounts.",
};

function positionOf(text: string): number {
  const position = Number(text);
  if (/^\d{1,16}$/.test(text) && position >= 1 && Number.isSafeInteger(position)) return position;
  throw new Problem("INVALID_PARAMETER", "A position is a whole number from 1.", { field: "position" });
}

/** Causes for which this node has no state at a position, or none that this build reproduces. */
const UNAVAILABLE: ReadonlySet<string> = new Set(["POSITION", "ANSWERS_DIFFER", "VERSION_UNSUPPORTED"]);

function expect<Kind extends PastAnswer["kind"]>(
  answer: PastAnswer,
  kind: Kind,
): PastAnswer & { kind: Kind } {
  if (answer.kind === kind) return answer as PastAnswer & { kind: Kind };
  const { code, text } = answer as PastAnswer & { kind: "failed" };
  throw new Problem(UNAVAILABLE.has(code) ? "NOT_FOUND" : "INTERNAL", text);
}
