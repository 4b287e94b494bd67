import type { Principal } from "../access/authenticator.ts";
import type { Answer, RequestEntry } from "../catalog.ts";
import { Outcome } from "../cluster-port.ts";
import type { Translation } from "../http/field-forms.ts";
import type { AnswerHandler } from "../requests/pending-answers.ts";
import type { RequestSource } from "../requests/rejection-texts.ts";
import { outcomeProblem } from "../requests/requests.ts";
import type { SessionSocket } from "./client-socket.ts";
import type { RequestId } from "./json-message.ts";
import type { JsonOutput } from "./json-output.ts";
import type { LastCommands } from "./last-commands.ts";
import type { RequestPipeline } from "./request-pipeline.ts";
import type { WebSocketServices } from "./websocket-session.ts";

export interface JsonAnswersOptions {
  readonly services: Pick<WebSocketServices, "catalog" | "cluster">;
  readonly socket: Pick<SessionSocket, "isClosed">;
  readonly output: Pick<JsonOutput, "send" | "sendProblem" | "sendReply">;
  readonly pipeline: Pick<RequestPipeline, "hasWaiting" | "noteAnswered">;
  readonly lastCommands: LastCommands;
}

/** Turns the cluster's answer to a command or query into a JSON reply, rejection or error. Hot path. */
export class JsonAnswers {
  readonly #options: JsonAnswersOptions;

  constructor(options: JsonAnswersOptions) {
    this.#options = options;
  }

  /** Makes the handler of one request, which also tells the pipeline that the request is answered. */
  handlerOf(
    id: RequestId,
    entry: RequestEntry,
    request: RequestSource,
    principal: Principal,
    hasIdempotencyKey: boolean,
    translation?: Translation,
  ): AnswerHandler {
    return {
      onAnswer: (outcome, bytes, position) => {
        const { services, socket, output, pipeline, lastCommands } = this.#options;
        pipeline.noteAnswered(entry);
        if (outcome !== Outcome.Replied) {
          output.sendProblem(id, outcomeProblem(outcome, bytes, entry.kind, hasIdempotencyKey));
          return;
        }
        try {
          const answer = services.catalog.answer(bytes);
          const watch = lastCommands.note(entry, principal, answer);
          // The client was gone before the answer arrived.
          if (socket.isClosed && !pipeline.hasWaiting) lastCommands.send();
          if (answer.kind === "rejection") {
            return services.cluster.rejectionTexts.explain(
              answer.problem,
              entry,
              request,
              principal,
              (rejection) => output.send({ type: "rejection", id, position, rejection }),
            );
          }
          if (answer.problemMembers !== undefined) {
            return services.cluster.rejectionTexts.explainWithin(answer, entry, request, principal, (body) =>
              output.sendReply(
                id,
                position,
                answer.name,
                replyText(entry, { ...answer, body }, translation),
                watch,
              ),
            );
          }
          output.sendReply(id, position, answer.name, replyText(entry, answer, translation), watch);
        } catch (error) {
          output.sendProblem(id, error);
        }
      },
    };
  }
}

function replyText(
  { replies }: RequestEntry,
  { name, body }: Answer & { kind: "reply" },
  translation: Translation | undefined,
): string {
  if (translation === undefined) return JSON.stringify(body);
  if (replies.length === 1) return JSON.stringify(translation.answer(body));
  return JSON.stringify({ ...translation.answer({ reply: name, ...body }), reply: undefined }); // The message names it.
}
