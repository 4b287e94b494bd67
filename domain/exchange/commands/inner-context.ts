import type { Caller, Context, Output } from "../../contract/context.ts";
import { MessageBuffer } from "../../contract/message-buffer.ts";

/** Runs a command inside of another one, whose caller gets no reply from it. */
export class InnerContext implements Context {
  readonly replies: MessageBuffer = new MessageBuffer();
  /** Code of the inner command's rejection; 0 if there was none. */
  rejection = 0;
  value: number | undefined;
  principalId = 0;
  private outer!: Context;

  /** @param principalId principal on whose behalf the command runs; the caller by default */
  begin(outer: Context, principalId: number = outer.principalId): this {
    this.outer = outer;
    this.principalId = principalId;
    this.rejection = 0;
    this.value = undefined;
    return this;
  }

  reject(code: number, value?: number): void {
    this.rejection = code;
    this.value = value;
  }

  get now(): number {
    return this.outer.now;
  }
  get position(): number {
    return this.outer.position;
  }
  get version(): number {
    return this.outer.version;
  }
  versionOf(schemaId: number): number {
    return this.outer.versionOf?.(schemaId) ?? this.outer.version;
  }
  get sessionId(): number {
    return this.outer.sessionId;
  }
  get roles(): number {
    return this.outer.roles;
  }
  get events(): Context["events"] {
    return this.outer.events;
  }
  get effects(): Context["effects"] {
    return this.outer.effects;
  }
  get local(): Context["local"] {
    return this.outer.local;
  }
  get timers(): Output {
    return this.outer.timers;
  }

  schedule(deadline: number, kind: number, key: number): void {
    this.outer.schedule(deadline, kind, key);
  }
  cancel(kind: number, key: number): void {
    this.outer.cancel(kind, key);
  }
  call(caller: Caller, tag: number): Output {
    return this.outer.call(caller, tag);
  }
  random(bound: number): number {
    return this.outer.random(bound);
  }
  nextId(): number {
    return this.outer.nextId();
  }
  asService(schemaId: number, act: (context: Context) => void): void {
    this.outer.asService!(schemaId, act);
  }
  report(error: unknown, handler: string): void {
    this.outer.report?.(error, handler);
  }
}
