import type { Caller, Context, LocalServices } from "@lockstep/domain/contract/context";
import { assert } from "../../assert.ts";
import { limits } from "../../limits.ts";
import { ReplyCountError } from "../state-machine-halt.ts";
import { schemaIdOf } from "../system-messages.ts";
import { OutputBuffer, RECORD_BYTES_MAX, RECORD_HEADER_BYTES, RecordStamp } from "../tables/outputs.ts";
import type { MachineContext } from "./service-context.ts";
import type { ServiceTable } from "./service-table.ts";

/** Version of the cluster's own tables from which a handler's query may have as large a reply as a client's. */
export const WHOLE_REPLIES = 8;
/** Version from which notes also have what hooks write within a product's inner commands. */
export const INNER_WRITES = 8;

interface FollowUp extends Caller {
  readonly act: (context: Context) => void;
  readonly depth: number;
}

/**
 * Carries out requests whose answer a handler waits for, and work that waits for the end of a command. Cold path.
 *
 * Invariants:
 * - No follow-up outlives its position, so none is part of the state.
 * - A service that throws in a command may have changed half of its state. The machine halts, as it would for a client's
 *   command, even if the handler that sent this one catches the exception.
 */
export class LocalRequests implements LocalServices {
  /** True if `finish` has something to do; read once per command. */
  hasWork = false;
  depth = 0;
  private readonly followUps: FollowUp[] = [];
  private fault: { readonly error: unknown } | undefined;
  private answers: OutputBuffer | undefined;
  /** A query may call a hook that asks another, so each level has a context of its own. */
  private queryContext: MachineContext | undefined;

  /**
   * @param timersMax number of timers from which commands are rejected
   * @param hasWholeReplies false while the log fails a command whose query has a reply beyond `RECORD_BYTES_MAX`
   */
  constructor(
    private readonly context: MachineContext,
    private readonly services: ServiceTable,
    private readonly timersMax = 0,
    private readonly hasWholeReplies: () => boolean = () => true,
    private readonly notesInnerWrites: () => boolean = () => false,
  ) {}

  get writes(): Context["writes"] {
    return this.notesInnerWrites() ? this.context.writes : undefined;
  }

  versionOf(schemaId: number): number {
    return this.services.bySchemaId[schemaId]?.version ?? 0;
  }

  hasRoom(stepsMax: number): boolean {
    const { events, timers } = this.context;
    return events.stamp.step < stepsMax && timers.count < this.timersMax;
  }

  query(message: DataView, caller: Caller): DataView {
    const context = (this.queryContext ??= this.context.forQueries());
    context.local ??= new LocalRequests(context, this.services, 0, this.hasWholeReplies);
    context.replies.recordBytesMax = this.hasWholeReplies() ? limits.queryReplyBytesMax : RECORD_BYTES_MAX;
    context.now = this.context.now;
    context.position = this.context.position;
    context.randomCalls = 0;
    this.validate(message);
    return this.handle("onQuery", message, caller, context);
  }

  execute(message: DataView, caller: Caller): DataView {
    const { context } = this;
    const { replies, schemaId, version, sessionId, principalId, roles } = context;
    assert(replies !== this.answers); // No service is entered in the middle of its own command.
    this.validate(message);
    context.replies = this.answers ??= new OutputBuffer(new RecordStamp());
    context.sessionId = 0;
    try {
      return this.handle("onCommand", message, caller, context);
    } catch (error) {
      this.fault ??= { error };
      this.hasWork = true;
      throw error;
    } finally {
      Object.assign(context, { replies, schemaId, version, sessionId, principalId, roles });
    }
  }

  markEvents(): () => void {
    return this.context.events.mark();
  }

  defer(act: (context: Context) => void): void {
    const { principalId, roles } = this.context;
    this.followUps.push({ act, principalId, roles, depth: this.depth + 1 });
    this.hasWork = true;
  }

  /** Runs the follow-ups of a command or timer that has ended, and those that they lead to. */
  finish(): void {
    const { context, followUps } = this;
    const { replies, principalId, roles } = context;
    const wasClosed = replies.closed;
    replies.closed = true; // The command has its reply already.
    for (const followUp of followUps) {
      if (this.fault !== undefined) break;
      this.depth = followUp.depth;
      context.principalId = followUp.principalId;
      context.roles = followUp.roles;
      followUp.act(context);
      if (context.calls!.count > 0) context.calls!.run();
    }
    if (this.fault !== undefined) throw this.fault.error;
    followUps.length = this.depth = 0;
    this.hasWork = false;
    replies.closed = wasClosed;
    context.principalId = principalId;
    context.roles = roles;
  }

  private validate(message: DataView): void {
    const fault = this.services.validate(message, 0, message.byteLength);
    if (fault !== undefined) throw new RangeError(fault);
  }

  private handle(
    method: "onCommand" | "onQuery",
    message: DataView,
    { principalId, roles }: Caller,
    context: MachineContext,
  ): DataView {
    const served = this.services.bySchemaId[schemaIdOf(message, 0)]!;
    const { replies } = context;
    replies.clear();
    replies.stamp.at(context.position);
    context.principalId = principalId;
    context.roles = roles;
    context.enter(served);
    served.service[method](message, 0, message.byteLength, context);
    if (replies.records !== 1) throw new ReplyCountError(served.service.name, replies.records);
    return new DataView(replies.view.buffer, replies.view.byteOffset + RECORD_HEADER_BYTES);
  }
}
