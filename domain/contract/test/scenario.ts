import { guardHandlers } from "@lockstep/host/node/determinism-guard";
import { expect } from "vitest";
import type { Context, LocalServices, Output, RecordOutput, Service } from "../context.ts";
import type { Contract } from "../contract.ts";
import { messagesOf } from "../define-contract.ts";
import { MessageBuffer, NO_OUTPUT } from "../message-buffer.ts";
import type { MessageCodec } from "../protocol.ts";

/** A service with its contract and codecs, for sending messages to it. */
export interface Hosted {
  service: Service;
  contract: Contract;
  codecs: readonly MessageCodec[];
}

/** A message in tests: its fields and its name. */
export type Message = { template: string; [field: string]: unknown };

/** Result of one command, query or timer. */
export class Outcome {
  constructor(
    readonly reply: Message | undefined,
    readonly events: readonly Message[],
  ) {}

  /** Checks that the reply is this message and has at least these fields. */
  replies(template: string, fields: object = {}): this {
    expect(this.reply).toMatchObject({ template, ...fields });
    return this;
  }

  /** Checks that the reply is a rejection with this name, and that no event was published. */
  isRejected(label: string, value?: number): this {
    expect(this.reply).toMatchObject({ template: "Rejected", rejection: label });
    if (value !== undefined) expect(this.reply).toMatchObject({ value });
    expect(this.events).toEqual([]);
    return this;
  }

  /** Checks that there is an event with at least these fields. */
  publishes(template: string, fields: object = {}): this {
    expect(this.all(template)).toContainEqual(expect.objectContaining({ template, ...fields }));
    return this;
  }

  publishesNo(template: string): this {
    expect(this.all(template)).toEqual([]);
    return this;
  }

  all(template: string): Message[] {
    return this.events.filter((event) => event.template === template);
  }
}

/** Time at which scenarios begin: a round number of microseconds. */
export const START_US = 1_000_000_000;

/**
 * Runs services on encoded bytes like a cluster, on one thread without a cluster: plain objects go in, and
 * replies and events come out as plain objects. It includes queries, validation and timers.
 */
export class Scenario {
  now = START_US;
  position = 0;
  /** Receives the bytes of every message that a service writes, for tests of bytes. */
  inspect: ((codec: MessageCodec, bytes: Uint8Array) => void) | undefined;
  private readonly hosts: Host[];
  private readonly context = new ScenarioContext();
  private readonly timers: Timer[] = [];
  private readonly buffer = new MessageBuffer();

  constructor(...hosted: Hosted[]) {
    this.hosts = hosted.map((each) => new Host(each));
    this.activate(Math.max(...hosted.map(({ contract }) => contract.oldestVersion ?? 1)));
  }

  /** Sets the caller of the commands that follow. */
  as(principalId: number, roles: number): this {
    this.context.principalId = principalId;
    this.context.roles = roles;
    return this;
  }

  /** Sends a command, which must be well-formed. */
  when(name: string, fields: object): Outcome {
    return this.send(name, fields, false);
  }

  /** Raises the version of the services, which pass through each version on the way, as in a cluster. */
  activate(version: number): Outcome {
    const events: Message[] = [];
    while (this.context.version < version) {
      this.context.version++;
      for (const host of this.hosts) {
        this.begin(host);
        host.hosted.service.onVersionActivated?.(this.context);
        events.push(...host.decodeAll(this.context.events));
      }
    }
    return new Outcome(undefined, events);
  }

  /** Switches on all rules of a fork. Its own messages are not hosted, so its events and timers are dropped. */
  activateFork({ version }: Contract): LocalServices {
    this.context.asService = () => {};
    return (this.context.local = { versionOf: () => version } as unknown as LocalServices);
  }

  /** Continues with another service of the same contract. */
  replace(service: Service): void {
    const at = this.hosts.findIndex(({ hosted }) => hosted.service.schemaId === service.schemaId);
    const before = this.hosts[at]!;
    this.hosts[at] = new Host({ ...before.hosted, service });
    for (const timer of this.timers) if (timer.host === before) timer.host = this.hosts[at]!;
  }

  ask(name: string, fields: object = {}): Outcome {
    return this.send(name, fields, true);
  }

  /** Returns the service's error about the bytes of a message; undefined if they are well-formed. */
  validate(schemaId: number, bytes: Uint8Array): string | undefined {
    const host = this.hosts.find((each) => each.hosted.service.schemaId === schemaId)!;
    return host.hosted.service.validate(
      new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength),
      0,
      bytes.byteLength,
    );
  }

  encode(name: string, fields: object): Uint8Array {
    return this.write(name, fields).slice();
  }

  /** Advances the cluster time. Due timers fire in the order of deadline, kind and key. */
  at(now: number): Outcome {
    this.now = now;
    const events: Message[] = [];
    for (;;) {
      const due = this.timers
        .filter((timer) => timer.deadline <= now)
        .toSorted((a, b) => a.deadline - b.deadline || a.kind - b.kind || a.key - b.key)[0];
      if (due === undefined) return new Outcome(undefined, events);
      this.timers.splice(this.timers.indexOf(due), 1);
      const host = due.host;
      const { principalId, roles } = this.context;
      this.as(0, 0);
      this.begin(host);
      const { view } = due.payload;
      host.hosted.service.onTimer(due.kind, due.key, view.byteLength === 0 ? NO_FIELDS : view, this.context);
      this.as(principalId, roles);
      events.push(...host.decodeAll(this.context.events));
    }
  }

  /** Closes the session of the commands. */
  closeSession(): Outcome {
    const events = this.hosts.flatMap((host) => {
      this.begin(host);
      host.hosted.service.onSessionClosed(this.context);
      return host.decodeAll(this.context.events);
    });
    return new Outcome(undefined, events);
  }

  /** Timers that are set, as [deadline, kind, key], in the order in which they will fire. */
  get pending(): [deadline: number, kind: number, key: number][] {
    return this.timers
      .toSorted((a, b) => a.deadline - b.deadline || a.kind - b.kind || a.key - b.key)
      .map(({ deadline, kind, key }) => [deadline, kind, key]);
  }

  /** Hands over a command as a log has it: without the checks of a new one. */
  handle(bytes: Uint8Array): Outcome {
    return this.deliver(this.hosts[0]!, "a command", bytes, false);
  }

  /** Encodes a message into the scenario's buffer, which the next message overwrites. */
  private write(name: string, fields: object): Uint8Array {
    this.hostOf(name).codec(name).encode(fields, this.buffer);
    return this.buffer.message();
  }

  private send(name: string, fields: object, query: boolean): Outcome {
    const host = this.hostOf(name);
    const bytes = this.write(name, fields);
    const wrong = this.validate(host.hosted.service.schemaId, bytes);
    if (wrong !== undefined) throw new Error(`${name} is not well-formed: ${wrong}`);
    return this.deliver(host, name, bytes, query);
  }

  private deliver(host: Host, name: string, bytes: Uint8Array, query: boolean): Outcome {
    const { service } = host.hosted;
    // The service reads at an offset other than 0, as in a batch.
    const view = new DataView(new ArrayBuffer(bytes.length + 24));
    new Uint8Array(view.buffer).set(bytes, 24);
    if (!query) this.position++;
    this.begin(host);
    if (query) service.onQuery(view, 24, bytes.length, this.context);
    else service.onCommand(view, 24, bytes.length, this.context);
    if (this.inspect !== undefined) host.show(this.context, this.inspect);
    const replies = host.decodeAll(this.context.replies);
    if (replies.length !== 1) throw new Error(`${name} has ${replies.length} replies, not one`);
    return new Outcome(replies[0], host.decodeAll(this.context.events));
  }

  private begin(host: Host): void {
    this.context.begin(this.now, this.position, host.hosted, this.timersOf(host));
  }

  private timersOf(host: Host): TimerSet {
    const cancel = (kind: number, key: number): void => {
      const at = this.timers.findIndex(
        (timer) => timer.host === host && timer.kind === kind && timer.key === key,
      );
      if (at >= 0) this.timers.splice(at, 1);
    };
    return {
      cancel,
      schedule: (deadline, kind, key) => {
        cancel(kind, key);
        const payload = new MessageBuffer(0);
        this.context.timers = payload;
        this.timers.push({ host, deadline, kind, key, payload });
      },
    };
  }

  private hostOf(name: string): Host {
    const host = this.hosts.find((each) => each.has(name));
    if (host === undefined) throw new Error(`no service of this scenario knows ${name}`);
    return host;
  }
}

interface Timer {
  host: Host;
  deadline: number;
  kind: number;
  key: number;
  payload: MessageBuffer;
}

/** Header that a cluster shows for a timer without fields. */
const NO_FIELDS = new DataView(new ArrayBuffer(8));

type TimerSet = Pick<Context, "schedule" | "cancel">;

class Host {
  private readonly names = new Map<number, string>();
  private readonly labels = new Map<number, string>();
  private readonly codecs: ReadonlyMap<string, MessageCodec>;

  constructor(readonly hosted: Hosted) {
    this.codecs = new Map(hosted.codecs.map((codec) => [codec.name, codec]));
    guardHandlers(hosted.service, (templateId) => this.names.get(templateId));
    for (const [, name, { id }] of messagesOf(hosted.contract)) this.names.set(id, name);
    this.names.set(65_535, "Rejected");
    for (const [label, { code }] of Object.entries(hosted.contract.rejections)) this.labels.set(code, label);
  }

  has(name: string): boolean {
    return name in this.hosted.contract.commands || name in this.hosted.contract.queries;
  }

  codec(name: string): MessageCodec {
    return this.codecs.get(name)!;
  }

  show(context: ScenarioContext, inspect: (codec: MessageCodec, bytes: Uint8Array) => void): void {
    for (const { starts, ends, view } of [context.replies, context.events]) {
      starts.forEach((start, n) => {
        const name = this.names.get(view.getUint16(start + 2, true))!;
        inspect(this.codec(name), new Uint8Array(view.buffer, start, ends[n] - start));
      });
    }
  }

  decodeAll(output: MessageList): Message[] {
    return output.starts.map((start) => {
      const name = this.names.get(output.view.getUint16(start + 2, true))!;
      const fields = this.codec(name).decode(output.view, start) as Record<string, unknown>;
      if (name !== "Rejected") return { template: name, ...fields };
      return { template: name, rejection: this.labels.get(fields["code"] as number), ...fields };
    });
  }
}

class ScenarioContext implements Context {
  now = 0;
  position = 0;
  version = 1;
  readonly sessionId = 1;
  principalId = 0;
  roles = 0;
  readonly replies: MessageList = new MessageList();
  readonly events: MessageList = new MessageList();
  /** Payload of the last timer. */
  timers: Output = NO_OUTPUT;
  local: LocalServices | undefined;
  asService?: NonNullable<Context["asService"]>;
  private hosted!: Hosted;
  private timerSet!: TimerSet;
  private draws = 0;

  begin(now: number, position: number, hosted: Hosted, timers: TimerSet): void {
    this.now = now;
    this.position = position;
    this.hosted = hosted;
    this.timerSet = timers;
    this.draws = 0;
    this.replies.clear();
    this.events.clear();
  }

  reject(code: number, value?: number): void {
    const rejected = this.hosted.codecs.find((codec) => codec.name === "Rejected")!;
    rejected.encode(value === undefined ? { code } : { code, value }, this.replies);
  }

  schedule(deadline: number, kind: number, key: number): void {
    this.timerSet.schedule(deadline, kind, key);
  }

  cancel(kind: number, key: number): void {
    this.timerSet.cancel(kind, key);
  }

  call(): never {
    throw new Error("nobody can be called here");
  }

  random(bound: number): number {
    return (Math.imul(this.nextId(), 0x9e3779b1) >>> 0) % bound;
  }

  nextId(): number {
    return this.position * 1_000 + this.draws++;
  }
}

/** An output that keeps all messages of a command. */
class MessageList implements RecordOutput {
  readonly starts: number[] = [];
  readonly ends: number[] = [];
  words: Int32Array = new Int32Array(1_024);
  view: DataView = new DataView(this.words.buffer);
  private length = 0;

  claim(length: number): number {
    this.length = (this.length + 7) & ~7;
    this.starts.push(this.length);
    this.ends.push(this.length);
    return this.extend(length);
  }

  extend(length: number): number {
    const offset = this.length;
    this.length += length;
    this.ends[this.ends.length - 1] = this.length;
    if (this.length > this.view.byteLength) {
      const larger = new Uint8Array(((this.length + 7) & ~7) * 2);
      larger.set(new Uint8Array(this.view.buffer, 0, offset));
      this.view = new DataView(larger.buffer);
      this.words = new Int32Array(larger.buffer);
    }
    return offset;
  }

  clear(): void {
    this.length = 0;
    this.starts.length = this.ends.length = 0;
  }
}
