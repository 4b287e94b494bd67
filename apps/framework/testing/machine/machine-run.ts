import type { ServedService } from "@lockstep/cluster/state-machine/services/service-table";
import { type History, LAST_STEP } from "@lockstep/cluster/history/history";
import { stretchOf } from "@lockstep/cluster/history/stretch-events";
import type { Batch } from "@lockstep/cluster/log/batches/batch";
import {
  RECORD_HEADER_BYTES,
  recordLength,
  REPLIES_FRAME_HEADER_BYTES,
} from "@lockstep/cluster/state-machine/tables/outputs";
import { BatchMaker, CLUSTER_ID, type MadeRun } from "../drawing/batch-maker.ts";
import { guardHandlers } from "@lockstep/host/node/determinism-guard";
import type { Skips } from "@lockstep/cluster/state-machine/tables/skips";
import { EACH_ITS_OWN, REMOVED } from "@lockstep/cluster/state-machine/services/service-versions";
import { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import {
  CloseReason,
  decodeSessionOpened,
  encodeCloseSession,
  encodeOpenSession,
  encodeTimePassed,
  encodeVersionStep,
} from "@lockstep/cluster/state-machine/system-messages";
import { serviceVersionOf } from "@lockstep/host/application";
import { historyGuards } from "@lockstep/host/history/history-guards";
import { REJECTED_TEMPLATE_ID } from "@lockstep/domain/contract/contract";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import { ScenarioError } from "../scenario-error.ts";
import {
  type Caller,
  callerName,
  reportOf,
  sessionKey,
  type Step,
  stepInWords,
  type StepOutputs,
} from "../step.ts";
import { isOfHistory, newHistory, type Tested } from "./tested.ts";
import type { Vocabulary } from "../drawing/vocabulary.ts";

/** Start time of scenarios: midnight before the first of January 2026, UTC. */
export const START_US = 1_767_225_600_000_000;
const SEED = 1;
/** Limit for timers that set themselves again at the same instant, so that time would never advance. */
const FIRINGS_MAX = 100_000;

interface OpenSession {
  readonly id: number;
  lastCorrelationId: number;
}

/** Creates a machine with the services under test, guarded and in their active version. */
export function newMachine(tested: Tested, vocabulary: Vocabulary, skips?: Skips): StateMachine {
  const { activeVersion = Infinity } = tested;
  const machine = new StateMachine({
    services: () =>
      tested
        .services()
        .map((service) =>
          guardHandlers(service, (templateId) => vocabulary.nameOf(service.schemaId, templateId)),
        ),
    seed: SEED,
    clusterId: CLUSTER_ID,
    versions: tested.protocols.map(({ contract }) => ({
      schemaId: contract.schemaId,
      version: serviceVersionOf(tested, contract),
      oldestVersion: contract.oldestVersion,
    })),
    limits: tested.limits ?? {},
    ...(skips === undefined ? {} : { skips }),
    onQueryError: (error) => {
      throw error;
    },
    onHandlerError: ({ error }) => {
      if (tested.survivesExceptions !== true) throw error;
    },
  });
  const names = machine.services.all.map(({ service }) => service.name);
  const unknown = Object.keys(tested.activeVersions ?? {}).find((name) => !names.includes(name));
  if (unknown !== undefined) {
    throw new RangeError(`versions names ${unknown}, which is none of ${names.join(", ")}`);
  }
  // Sets the versions as if the log had activated them at its start.
  machine.version = EACH_ITS_OWN;
  for (const served of machine.services.all) {
    const { service } = served;
    machine.services.setVersion(
      service.schemaId,
      tested.activeVersions?.[service.name] ?? highestUpTo(activeVersion, served),
    );
  }
  machine.services.refuseRetired(0);
  return machine;
}

/** An extension stays below those of its later versions that need more of its product. */
function highestUpTo(versionMax: number, { service, supported }: ServedService): number {
  const needOf = (version: number): number =>
    Math.max(0, ...Object.values(service.optional?.needsIn?.(version) ?? {}));
  let version = Math.min(supported.version, versionMax);
  while (version > 1 && needOf(version) > Math.max(versionMax, needOf(1))) version--;
  return Math.max(version, supported.oldestVersion ?? 0);
}

/**
 * Plays steps on a state machine as a leader does: each command is sealed in a batch of its own, and time advances by
 * batches without other commands, one for each instant at which timers are due.
 */
export class MachineRun {
  private current: StateMachine;
  /** The log so far. */
  readonly batches: Batch[] = [];
  /** Cluster time for the next batch. */
  nowUs: number = START_US;
  private readonly maker = new BatchMaker();
  private readonly sessions = new Map<string, OpenSession>();
  private readonly tested: Tested;
  /** History as a node keeps it; snapshots do not affect it. */
  private readonly history: History | undefined;

  constructor(tested: Tested, vocabulary: Vocabulary) {
    this.tested = tested;
    this.history = newHistory(tested);
    this.current = newMachine(tested, vocabulary);
    this.maker.timeUs = START_US;
  }

  hasSession(caller: Caller): boolean {
    return this.sessions.has(sessionKey(caller));
  }

  /** @throws ScenarioError if a handler throws */
  play(step: Step): StepOutputs {
    switch (step.kind) {
      case "connect":
        return this.connect(step.caller);
      case "disconnect":
        return this.disconnect(step.caller);
      case "time":
        return this.goOnTo(step.toUs);
      case "activate":
        return { ...this.activate(step, () => stepInWords(step)), reply: undefined };
      case "effect":
        return { ...this.own(reportOf(step, this.machine), step.words), reply: undefined };
      case "query":
        return { reply: this.ask(step), events: [] };
      case "command": {
        const session = this.sessionOf(step.caller);
        this.checkArrival(step);
        session.lastCorrelationId++;
        return this.send(step, session, () => stepInWords(step));
      }
    }
  }

  /** Repeats the last command of its session, as a client does that received no reply. */
  repeat(step: Step & { kind: "command" }): StepOutputs {
    this.checkArrival(step);
    return this.send(step, this.sessionOf(step.caller), () => `${stepInWords(step)}, sent again`);
  }

  /** Continues with another machine in the same state. */
  goOnWith(machine: StateMachine): void {
    this.current = machine;
  }

  get machine(): StateMachine {
    return this.current;
  }

  /** Adds a position at which nothing happens. */
  pad(): StepOutputs {
    return this.own(encodeTimePassed());
  }

  /** Lists the broken invariants of the services. */
  violations(): string[] {
    return this.machine.services.inOrder.flatMap((service) => service.violations?.() ?? []);
  }

  private connect(caller: Caller): StepOutputs {
    const key = sessionKey(caller);
    const { principalId, roles } = caller;
    const nonce = new Uint8Array(16);
    new DataView(nonce.buffer).setUint32(0, this.maker.position + 1, true);
    const open = { nonce, principalId, roles, timeoutMs: 30_000, replyRingBytes: 65_536, flags: 0 };
    const outputs = this.own(encodeOpenSession(open), () => `${callerName(caller)} connects`);
    const { buffer, byteOffset } = outputs.reply!;
    const { sessionId } = decodeSessionOpened(new DataView(buffer, byteOffset), 0);
    this.sessions.set(key, { id: sessionId, lastCorrelationId: 0 });
    return { ...outputs, reply: undefined };
  }

  private disconnect(caller: Caller): StepOutputs {
    const { id: sessionId } = this.sessionOf(caller);
    this.sessions.delete(sessionKey(caller));
    const close = encodeCloseSession({ sessionId, reason: CloseReason.Client });
    return { ...this.own(close, () => `${callerName(caller)} disconnects`), reply: undefined };
  }

  private goOnTo(toUs: number): StepOutputs {
    const events: Uint8Array[] = [];
    for (let firings = 0; this.machine.nextDeadline <= toUs; firings++) {
      if (firings === FIRINGS_MAX) {
        throw new ScenarioError(
          `timers fired ${FIRINGS_MAX} times, and more are due: a timer schedules itself again without end`,
        );
      }
      this.nowUs = Math.max(this.nowUs, this.machine.nextDeadline);
      events.push(...this.own(encodeTimePassed(), () => "a timer").events);
    }
    this.nowUs = Math.max(this.nowUs, toUs);
    return { reply: undefined, events };
  }

  /** Checks a message as a node does at its arrival, also when it is repeated. */
  private checkArrival(step: Step & { kind: "command" }): void {
    const { message } = step;
    const view = new DataView(message.buffer, message.byteOffset, message.byteLength);
    const wrong = this.machine.validate(view, 0, message.byteLength);
    if (wrong === undefined) return;
    throw new ScenarioError(`${stepInWords(step)} is refused by every node: ${wrong}`);
  }

  private ask({ caller, message, words }: Step & { kind: "query" }): Uint8Array {
    const { principalId, roles } = caller;
    const view = new DataView(message.buffer, message.byteOffset, message.byteLength);
    try {
      if (isOfHistory(this.tested, message)) {
        // A test may list only the protocols that it uses, and so lack those that guard other projections.
        const projections = this.tested.projections!.filter(
          ({ protocol }) => protocol.contract.schemaId === view.getUint16(4, true),
        );
        const guard = historyGuards({ ...this.tested, projections })(view);
        const verdict = guard && this.machine.query(viewOf(guard), 0, guard.byteLength, principalId, roles);
        if (verdict && viewOf(verdict).getUint16(2, true) === REJECTED_TEMPLATE_ID) return verdict.slice();
        return this.history!.query(message, principalId, roles, this.nowUs).slice();
      }
      return this.machine.query(view, 0, message.byteLength, principalId, roles).slice();
    } catch (error) {
      throw failed(words, error);
    }
  }

  private send(step: Step & { kind: "command" }, session: OpenSession, words: () => string): StepOutputs {
    const { caller, message } = step;
    const { id: sessionId, lastCorrelationId: first } = session;
    const { principalId, roles } = caller;
    const run = { sessionId, first, acknowledged: first - 1, commands: [{ message, principalId, roles }] };
    return this.append(run, words);
  }

  /** Activates a version of every service that has it, and the highest version of the others. */
  private activate(
    { version, service: name }: Step & { kind: "activate" },
    words: () => string,
  ): StepOutputs {
    const { all, served } = this.machine.services;
    const asked = name === undefined ? served : all.filter(({ service }) => service.name === name);
    const commands = asked.flatMap((one) => {
      const { service, version: from } = one;
      const highest =
        version === REMOVED ? REMOVED : highestUpTo(name === undefined ? version : Infinity, one);
      const step = { schemaId: service.schemaId, from, version: Math.min(version, highest) };
      return step.version > from ? [{ message: encodeVersionStep(step) }] : [];
    });
    return this.append({ sessionId: 0, first: 1, commands }, words);
  }

  private own(message: Uint8Array, words = (): string => "the cluster's own"): StepOutputs {
    return this.append({ sessionId: 0, first: 1, commands: [{ message }] }, words);
  }

  private append(run: MadeRun, words: () => string): StepOutputs {
    const batch = this.maker.make([run], this.nowUs - this.maker.timeUs);
    this.batches.push(batch);
    const after = { position: this.machine.appliedPosition, step: LAST_STEP };
    const outputs = this.machine.apply(batch);
    if (outputs === undefined) throw failed(words, this.machine.halt!.error);
    const { replies, events, position } = outputs;
    this.history?.take(stretchOf(outputs, after));
    if (position % 3 === 0) this.history?.commit(); // As in a node, queries find stored rows and recent ones.
    return {
      reply: messagesIn(replies.bytes, replies.view, REPLIES_FRAME_HEADER_BYTES, replies.end)[0],
      events: messagesIn(events.bytes, events.view, 0, events.end),
    };
  }

  private sessionOf(caller: Caller): OpenSession {
    const session = this.sessions.get(sessionKey(caller));
    if (session === undefined) throw new ScenarioError(`${callerName(caller)} is not connected`);
    return session;
  }
}

function failed(words: () => string, error: unknown): ScenarioError {
  const thrown = error instanceof Error ? error : new Error(String(error));
  return new ScenarioError(`${words()} failed: ${thrown.name}: ${thrown.message}`, thrown);
}

/** Copies the messages out of consecutive records with padding. */
function messagesIn(bytes: Uint8Array, view: DataView, from: number, end: number): Uint8Array[] {
  const messages: Uint8Array[] = [];
  for (let at = from; at < end; at += recordLength(view, at)) {
    messages.push(bytes.slice(at + RECORD_HEADER_BYTES, at + recordLength(view, at)));
  }
  return messages;
}
