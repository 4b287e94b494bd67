import { readFileSync, writeFileSync } from "node:fs";
import { Capture } from "@lockstep/cluster/time-travel/capture-file";
import type { JsonObject } from "@lockstep/domain/contract/wire/json/json";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import type { Application } from "@lockstep/host/application";
import { type DecodedMessage, decodedMessageAt } from "@lockstep/host/node/decoded-message";
import { type Answer, changeOf } from "@lockstep/host/tools/changes/answer-changes";
import { type ChangedAnswers, changedAnswers } from "@lockstep/host/tools/dev/changed-answers";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import type { Vocabulary } from "./drawing/vocabulary.ts";
import { MachineRun } from "./machine/machine-run.ts";
import type { Tested } from "./machine/tested.ts";
import { ScenarioError } from "./scenario-error.ts";
import type { StepOutputs } from "./step.ts";

/** Command of a recorded log with its answer: one line of JSON. */
interface RecordedCommand extends Partial<Answer> {
  /** Date and time. */
  readonly at: string;
  readonly principalId: number;
  /** Bits of `Role`. */
  readonly roles: number;
  readonly command: string;
  readonly fields: JsonObject;
}

const CAPTURE = /\.capture$/;

/**
 * Plays a recorded past, and compares the answers with the recorded ones.
 *
 * @param file of `lockstep capture` or `lockstep dev`, called `….capture`; or lines of `RecordedCommand`. With RECORD=1 in the
 *   environment, the lines get the answers of this build
 * @throws ScenarioError with the commands whose answers differ
 */
export function comparePast(tested: Tested, vocabulary: Vocabulary, file: string): void {
  const {
    count,
    changed,
    changedState = [],
  } = CAPTURE.test(file)
    ? changedAnswers(tested as Application, Capture.open(file))
    : playLines(tested, vocabulary, file);
  if (count === 0 && changedState.length > 0) {
    throw new ScenarioError(`${file} leads to other values in ${changedState.join(", ")}`);
  }
  if (count === 0) return;
  throw new ScenarioError([`${count} commands of ${file} have other answers:`, ...changed].join("\n  "));
}

function playLines(
  tested: Tested,
  vocabulary: Vocabulary,
  file: string,
): Pick<ChangedAnswers, "count" | "changed" | "changedState"> {
  const lines = readFileSync(file, "utf8")
    .split("\n")
    .filter((line) => line.trim() !== "");
  const run = new MachineRun(tested, vocabulary);
  const played = lines.map((line) => play(run, vocabulary, JSON.parse(line) as RecordedCommand));
  if (process.env["RECORD"] === "1") {
    writeFileSync(
      file,
      played.map(({ recorded, now }) => `${JSON.stringify({ ...recorded, ...now })}\n`).join(""),
    );
    return { count: 0, changed: [] };
  }
  const changed = played.flatMap(({ recorded, now }, at) => {
    const { reply, events = [], command, fields } = recorded;
    if (reply === undefined) return [`line ${at + 1} has no answer yet: run the test once with RECORD=1`];
    const change = changeOf({ reply, events }, now);
    return change === undefined ? [] : [`line ${at + 1}, ${command} ${JSON.stringify(fields)}, ${change}`];
  });
  return { count: changed.length, changed };
}

function play(
  run: MachineRun,
  vocabulary: Vocabulary,
  recorded: RecordedCommand,
): { readonly recorded: RecordedCommand; readonly now: Answer } {
  const { at, principalId, roles, command, fields } = recorded;
  const caller = { principalId, roles };
  const toUs = Date.parse(at) * 1_000;
  const due = toUs > run.nowUs ? run.play({ kind: "time", toUs }).events : [];
  if (!run.hasSession(caller)) run.play({ kind: "connect", caller });
  const buffer = new MessageBuffer();
  vocabulary.term(command).message.fromJson(fields, buffer);
  const outputs = run.play({ kind: "command", caller, message: buffer.copy(), words: () => command });
  return { recorded, now: answerOf({ ...outputs, events: [...due, ...outputs.events] }, vocabulary) };
}

function answerOf({ reply, events }: StepOutputs, { protocols }: Vocabulary): Answer {
  const decode = (bytes: Uint8Array): DecodedMessage => decodedMessageAt(viewOf(bytes), 0, protocols);
  return { reply: decode(reply!), events: events.map(decode) };
}
