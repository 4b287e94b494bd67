import { type AnswerDifference, AnswersDifferError } from "@lockstep/cluster/consistency/answer-comparison";
import { FileQuarantineMark } from "@lockstep/cluster/consistency/quarantine";
import type { AnswerKind } from "@lockstep/cluster/consistency/answer-notes";
import type { StateDiffersError } from "@lockstep/cluster/consistency/node-answers";
import { readBuildNotes } from "@lockstep/cluster/maintenance/build-notes";
import { encodeRejected, SystemTemplate } from "@lockstep/cluster/state-machine/system-messages";
import { SYSTEM_SCHEMA_ID } from "@lockstep/domain/contract/errors/system-rejections";
import type { Protocol } from "@lockstep/domain/contract/protocol";
import type { Application } from "../../application.ts";
import { decodedMessageAt } from "../decoded-message.ts";
import { shellWord, toolCommandOf } from "../options/command-lines.ts";

/** Describes a command and its answers before and now, one per line, with the names of the contracts. */
export function changedAnswerLines(difference: AnswerDifference, protocols: readonly Protocol[]): string[] {
  const { failure, writes, services = [] } = difference;
  const cause = failure
    ? `${failure.handler} throws ${String(failure.error)}`
    : writes
      ? `this build writes something else to ${writes.join(", ")}`
      : services.length > 0 && `it ran handlers or hooks of ${services.join(", ")}`;
  return [...differenceLines(difference, protocols), ...(cause ? [`    ${cause}`] : [])];
}

function differenceLines(difference: AnswerDifference, protocols: readonly Protocol[]): string[] {
  const { position, lastPosition, sessionId, correlationId, principalId, command, was, is } = difference;
  if (difference.hasSameOutputs === true) {
    return lastPosition > position
      ? [`one of the commands at positions ${position} to ${lastPosition} DIFFERS in the state`]
      : [`position ${position} DIFFERS in the state: ${messageText(command, protocols)}`];
  }
  if (lastPosition > position) {
    return [
      `one of the commands at positions ${position} to ${lastPosition} DIFFERS: a reply has the same type but other fields, ` +
        "or other events",
    ];
  }
  const [before, now] = [answerName(was, protocols), messageText(is, protocols)];
  const sender = `session ${sessionId} #${correlationId} principal ${principalId}`;
  return [
    `position ${position} DIFFERS: ${sender} ${messageText(command, protocols)}`,
    `    answered then  ${before}`,
    `    answered now   ${now}${now.startsWith(before) ? ", with other fields or events" : ""}`,
  ];
}

function messageText(view: DataView, protocols: readonly Protocol[]): string {
  const { service, name, fields } = decodedMessageAt(view, 0, protocols);
  return `${service}.${name}${Object.keys(fields).length === 0 ? "" : ` ${JSON.stringify(fields)}`}`;
}

/** Names an answer: `exchange.OrderPlaced`, or `exchange.Rejected {"code":"POST_ONLY_WOULD_TRADE"}`. */
function answerName(
  { schemaId, templateId, rejectionCode }: AnswerKind,
  protocols: readonly Protocol[],
): string {
  if (rejectionCode !== undefined) {
    const bytes = encodeRejected({ schemaId, code: rejectionCode, value: undefined });
    return messageText(new DataView(bytes.buffer), protocols);
  }
  if (schemaId === SYSTEM_SCHEMA_ID) {
    const name = Object.entries(SystemTemplate).find(([, template]) => template === templateId)?.[0];
    return `cluster.${name ?? `template ${templateId}`}`;
  }
  const protocol = protocols.find(({ contract }) => contract.schemaId === schemaId);
  const header = new DataView(new ArrayBuffer(8));
  header.setUint16(2, templateId, true);
  header.setUint16(4, schemaId, true);
  const name = protocol?.at(header, 0)?.name ?? `template ${templateId}`;
  return `${protocol?.contract.name ?? `schema ${schemaId}`}.${name}`;
}

/** The build was refused because it answers stored commands differently. The message tells an operator what to do. */
export class ChangedAnswersError extends Error {
  override readonly name = "ChangedAnswersError";
  readonly code = "ANSWERS_DIFFER";

  /** @param directory the node's */
  constructor(
    refusal: AnswersDifferError | StateDiffersError,
    application: Application,
    { nodeId, directory }: { nodeId: number; directory: string },
  ) {
    const isAnswer = refusal instanceof AnswersDifferError;
    const { index, position } = isAnswer ? refusal.difference : refusal;
    const commit = readBuildNotes(directory).findLast(({ afterIndex }) => afterIndex < index)?.commit;
    const tool = toolCommandOf(application);
    const found = isAnswer
      ? changedAnswerLines(refusal.difference, application.protocols)
      : [refusal.message];
    const advice =
      new FileQuarantineMark(directory).stored !== undefined
        ? [
            `The node is in quarantine, so its own answers are the wrong ones. Run ${tool} node rebuild ${nodeId}.`,
          ]
        : [
            "Choose one:",
            `- start the build that answered${commit === undefined ? "" : `, commit ${commit}`}`,
            "- put the new behaviour under a version above the active one, which is activated when all nodes have it (docs/building/change-a-live-service.md)",
            `- accept the new answers, with all nodes stopped, on each: ${tool} node accept-answers ${nodeId} --from ${position}`,
          ];
    super(
      [
        `this build answers stored commands differently; node ${nodeId} does not start with it, and nothing was changed.`,
        ...found,
        ...advice,
        `${tool} replay --data ${shellWord(directory)} shows more.`,
      ].join("\n"),
      { cause: refusal },
    );
  }
}
