import {
  type Outputs,
  RECORD_HEADER_BYTES,
  REPLIES_FRAME_HEADER_BYTES,
} from "@lockstep/cluster/state-machine/tables/outputs";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { encodeOpenSession, encodeTimePassed } from "@lockstep/cluster/state-machine/system-messages";
import type { Contract, FieldDefinition } from "@lockstep/domain/contract/contract";
import { Role, type Service } from "@lockstep/domain/contract/context";
import { BatchMaker, type MadeRun } from "../drawing/batch-maker.ts";
import { newMachine } from "../machine/machine-run.ts";
import { ScenarioError } from "../scenario-error.ts";
import type { Tested } from "../machine/tested.ts";
import { type Message, Vocabulary } from "../drawing/vocabulary.ts";
import { CostMeter } from "./cost-meter.ts";

const ALL_ROLES: number = Object.values(Role).reduce((all, role) => all | role, 0);
const PRINCIPAL_ID = 1;

/**
 * An application's services on a state machine, as in a node, with the cost of each handler. One caller has all roles.
 */
export class MeasuredMachine {
  readonly meter: CostMeter;
  readonly vocabulary: Vocabulary;
  readonly machine: StateMachine;
  private readonly maker = new BatchMaker();
  private sent = 0;

  constructor(tested: Tested) {
    const vocabulary = new Vocabulary(tested.protocols);
    this.vocabulary = vocabulary;
    this.meter = new CostMeter((schemaId, templateId) => vocabulary.nameOf(schemaId, templateId));
    const services = (): Service[] => tested.services().map((one) => this.meter.measured(one));
    this.machine = newMachine({ ...tested, services }, vocabulary);
    const open = {
      principalId: PRINCIPAL_ID,
      roles: ALL_ROLES,
      timeoutMs: 30_000,
      replyRingBytes: 65_536,
      flags: 0,
    };
    this.apply({
      sessionId: 0,
      first: 1,
      commands: [{ message: encodeOpenSession({ nonce: new Uint8Array(16).fill(1), ...open }) }],
    });
  }

  /** Cluster time, in microseconds since 1970. */
  get now(): number {
    return this.maker.timeUs;
  }

  /** Sends a command. @returns its reply, or its rejection */
  send(name: string, fields: object = {}, principalId: number = PRINCIPAL_ID): Message {
    const { vocabulary } = this;
    const message = this.encode(name, fields);
    const first = ++this.sent;
    const run = {
      sessionId: 1,
      first,
      acknowledged: first - 1,
      commands: [{ message, principalId, roles: ALL_ROLES }],
    };
    const { bytes } = this.apply(run).replies;
    return vocabulary.decode(bytes.slice(REPLIES_FRAME_HEADER_BYTES + RECORD_HEADER_BYTES));
  }

  /** Sends a command that later steps need. @throws ScenarioError if it is rejected */
  given(name: string, fields: object = {}): Message {
    const reply = this.send(name, fields);
    if (reply.template !== "Rejected") return reply;
    throw new ScenarioError(`${name} came to ${JSON.stringify(reply)}`);
  }

  ask(name: string, fields: object = {}): Message {
    const { vocabulary, machine } = this;
    const message = this.encode(name, fields);
    const view = new DataView(message.buffer, message.byteOffset, message.byteLength);
    return vocabulary.decode(machine.query(view, 0, message.byteLength, PRINCIPAL_ID, ALL_ROLES).slice());
  }

  /** Advances the time and fires the timers that are due, in order. */
  after(us: number): void {
    const until = this.now + us;
    while (this.machine.nextDeadline <= until) this.pass(Math.max(0, this.machine.nextDeadline - this.now));
    this.pass(until - this.now);
  }

  private encode(name: string, fields: object): Uint8Array {
    const term = this.vocabulary.term(name);
    const { enums } = term.protocol.contract;
    const left = Object.entries(term.message.definition.fields).filter(
      ([, { optional }]) => optional !== true,
    );
    const plain = left.map(([field, definition]) => [field, plainValue(definition, enums)]);
    return this.vocabulary.encode(term, { ...Object.fromEntries(plain), ...fields });
  }

  private pass(us: number): void {
    this.apply({ sessionId: 0, first: 1, commands: [{ message: encodeTimePassed() }] }, us);
  }

  private apply(run: MadeRun, afterUs = 0): Outputs {
    const outputs = this.machine.apply(this.maker.make([run], afterUs));
    if (outputs === undefined) throw this.machine.halt!.error;
    return outputs;
  }
}

/** Returns the default of an omitted field: empty, or the first possible value. */
function plainValue(field: FieldDefinition, enums: Contract["enums"]): unknown {
  switch (field.kind) {
    case "group":
      return [];
    case "ascii":
    case "utf8":
      return "";
    case "data":
      return new Uint8Array();
    case "bool":
      return false;
    case "enum":
      return Object.values(enums[field.of]!.values)[0];
    case "u64":
      return 0n;
    default:
      return 0;
  }
}
