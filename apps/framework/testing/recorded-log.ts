import { readFileSync, writeFileSync } from "node:fs";
import type { ServedService } from "@lockstep/cluster/state-machine/services/service-table";
import { Capture } from "@lockstep/cluster/time-travel/capture-file";
import type { JsonObject } from "@lockstep/domain/contract/wire/json/json";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import type { Application } from "@lockstep/host/application";
import { type DecodedMessage, decodedMessageAt } from "@lockstep/host/node/decoded-message";
import { type Answer, changeOf } from "@lockstep/host/tools/changes/answer-changes";
import { type ChangedAnswers, changedAnswers } from "@lockstep/host/tools/dev/changed-answers";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import type { Vocabulary } from "./drawing/vocabulary.ts";
import { MachineRun, newMachine } from "./machine/machine-run.ts";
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
  /** Versions of the services from this line on. Only the first line has them, and those that follow an upgrade. */
  readonly versions?: Versions;
}

type Versions = Readonly<Record<string, number | undefined>>;

const CAPTURE = /\.capture$/;

/**
 * Plays a recorded past, and compares the answers with the recorded ones.
 *
 * @param file of `lockstep capture` or `lockstep dev`, called `….capture`; or lines of `RecordedCommand`. With RECORD=1 in the
 *   environment, the lines get the answers of this build. Lines that were recorded before keep their versions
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
    .filter((line) => line.trim() !== "")
    .map((line) => JSON.parse(line) as RecordedCommand);
  const services = newMachine(tested, vocabulary).services.all;
  const run = new MachineRun({ ...tested, activeVersions: versionsFor(lines[0], services) }, vocabulary);
  const played = lines.map((line, nth) => {
    const isUpgraded =
      (line.versions !== undefined || line.reply === undefined) && upgrade(run, versionsFor(line, services));
    const { versions: _given, ...command } = line;
    const versions = nth === 0 || isUpgraded ? versionsOf(run.machine.services.all) : undefined;
    return play(run, vocabulary, { ...command, ...(versions && { versions }) });
  });
  if (process.env["RECORD"] === "1") {
    writeFileSync(
      file,
      played
        .map(
          ({ recorded: { versions, ...rest }, now }) => `${JSON.stringify({ ...rest, ...now, versions })}\n`,
        )
        .join(""),
    );
    return { count: 0, changed: [] };
  }
  const changed = played.flatMap(({ recorded, now }, at) => {
    const { reply, events = [], command, fields } = recorded;
    if (reply === undefined) return [`line ${at + 1} has no answer yet: run the test once with RECORD=1`];
    const change = changeOf({ reply, events }, now);
    return change === undefined ? [] : [`line ${at + 1}, ${command} ${JSON.stringify(fields)}, ${change}`];
  });
  const isVersioned = lines.some(({ versions }) => versions !== undefined);
  const hint = isVersioned || services.every(({ version }) => version <= 1) ? [] : [WITHOUT_VERSIONS];
  return { count: changed.length, changed: [...changed, ...hint] };
}

const WITHOUT_VERSIONS =
  "The file names no versions, so it ran in the newest. Record it once with the last build that passed: RECORD=1 npm test";

function versionsOf(services: readonly ServedService[]): Record<string, number> {
  return Object.fromEntries(services.map(({ service, version }) => [service.name, version]));
}

/**
 * Returns the versions in which a line is played: the newest, unless it names others that the build still has.
 *
 * @param services in their newest versions
 */
function versionsFor(
  line: RecordedCommand | undefined,
  services: readonly ServedService[],
): Record<string, number> {
  const { versions } = line ?? {};
  if (versions === undefined) return versionsOf(services);
  return Object.fromEntries(
    services.map(({ service: { name, optional }, supported, version: newest }) => {
      const recorded = versions[name] ?? (optional === undefined ? newest : 0); // An extension was added later.
      return [name, Math.min(newest, Math.max(recorded, supported.oldestVersion ?? 0))];
    }),
  );
}

/** @returns true if any service has got a higher version */
function upgrade(run: MachineRun, wanted: Readonly<Record<string, number>>): boolean {
  const behind = run.machine.services.all.filter(({ service, version }) => version < wanted[service.name]!);
  for (const { service } of behind) {
    run.play({ kind: "activate", service: service.name, version: wanted[service.name]! });
  }
  return behind.length > 0;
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
