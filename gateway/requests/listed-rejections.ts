import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { type Message, rejectionsProtocol } from "@lockstep/domain/contract/rejections-messages";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import type { Catalog } from "../catalog.ts";
import { type Caller, Outcome } from "../cluster-port.ts";
import type { Fields } from "../http/field-forms.ts";
import type { ProblemBody } from "../problem.ts";
import type { AnswerHandler } from "./pending-answers.ts";
import type { RejectionTexts } from "./rejection-texts.ts";

interface Writers {
  readonly catalog: Catalog;
  readonly rejectionTexts: RejectionTexts;
}

/** Time after which the remaining sentences of a page stay in the units of the wire. */
const WORDING_MS_MAX = 1_000;

/**
 * Puts the sentences in a page of rejected commands into the caller's units, as their replies had them: the history knows no
 * reference data.
 *
 * @returns the handler itself for any other query
 */
export function withWordedRejections(
  writers: Writers,
  caller: Caller,
  query: Uint8Array,
  handler: AnswerHandler,
): AnswerHandler {
  if (query[4] + 256 * query[5] !== rejectionsProtocol.contract.schemaId) return handler;
  return {
    onAnswer(outcome, bytes, position) {
      if (outcome !== Outcome.Replied || !writers.catalog.isReply(bytes)) {
        return handler.onAnswer(outcome, bytes, position);
      }
      const list = rejectionsProtocol.named("RejectionList")!;
      const page = list.decode(viewOf(bytes), 0) as Message<"RejectionList">;
      void putIntoWords(writers, caller, page).then(() => {
        const output = new MessageBuffer();
        list.encode(page, output);
        handler.onAnswer(outcome, output.message(), position);
      });
    },
  };
}

/** Takes one row at a time, so that a page has only one look-up in flight. */
async function putIntoWords(
  { catalog, rejectionTexts }: Writers,
  caller: Caller,
  { rejections }: Message<"RejectionList">,
): Promise<void> {
  const deadlineMs = performance.now() + WORDING_MS_MAX;
  const commands = catalog.requests.filter(({ kind }) => kind === "command");
  const entries = new Map(commands.map((entry) => [`${entry.service}.${entry.name}`, entry]));
  for (const row of rejections) {
    const entry = entries.get(row.command);
    if (entry === undefined || performance.now() > deadlineMs) continue;
    const problem = { code: row.code, detail: row.detail, value: row.value } as unknown as ProblemBody;
    const fields = (): Fields => JSON.parse(row.request) as Fields;
    const { detail } = await new Promise<ProblemBody>((resolve) =>
      rejectionTexts.explain(problem, entry, fields, caller, resolve, row.part || undefined),
    );
    row.detail = detail;
  }
}
