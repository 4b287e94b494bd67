import type { QuerySlice } from "@lockstep/domain/contract/context";
import {
  QUERY_ROWS_MAX,
  QueryTooLargeError,
  rowReads,
} from "@lockstep/domain/contract/services/declaration/row-reads";
import { SYSTEM_SCHEMA_ID, SystemRejection } from "@lockstep/domain/contract/errors/system-rejections";
import { RECORD_HEADER_BYTES } from "./tables/outputs.ts";
import { LocalRequests } from "./services/local-requests.ts";
import { type HandlerFailure, type MachineContext, queryContext } from "./services/service-context.ts";
import type { StateMachine } from "./state-machine.ts";
import { ReplyCountError } from "./state-machine-halt.ts";
import { encodeRejected, schemaIdOf } from "./system-messages.ts";

/** Subject of queries: the state of a machine, or its history. */
export type QueriedState = Pick<
  StateMachine,
  "halt" | "services" | "clusterTimeUs" | "appliedPosition" | "timers" | "ids"
>;

/** A reply or a rejection, valid until the next query; or a function that does the next slice, between any two commands. */
export type QueryProgress = Uint8Array | (() => QueryProgress);

/** Does all slices of a query at once. */
export function completed(progress: QueryProgress): Uint8Array {
  while (typeof progress === "function") progress = progress();
  return progress;
}

/** Answers queries beside the apply, with an output of its own and a context that refuses to change anything. */
export class QueryRunner {
  private readonly machine: QueriedState;
  private readonly onError: ((error: unknown) => void) | undefined;
  readonly context: MachineContext;
  /** Decrypts the texts of a search. */
  reveal: (value: string) => string = (value) => value;
  /** Called with the name of a query that was answered although it read too many rows. */
  onLargeQuery: ((query: string, rowCount: number) => void) | undefined;
  private rest: QuerySlice | undefined;

  constructor(
    machine: QueriedState,
    seed: number,
    onError: ((error: unknown) => void) | undefined,
    onHandlerError?: (failure: HandlerFailure) => void,
  ) {
    this.machine = machine;
    this.onError = onError;
    const { timers, ids, services } = machine;
    this.context = queryContext({ timers, ids, seed, onHandlerError });
    this.context.local = new LocalRequests(this.context, services);
    this.context.continueQuery = (rest) => void (this.rest = rest);
  }

  query(view: DataView, offset: number, length: number, principalId: number, roles: number): Uint8Array {
    return completed(this.begin(view, offset, length, principalId, roles));
  }

  /** Does the first slice of a query, which for most is the only one. The message must not change before the last. */
  begin(view: DataView, offset: number, length: number, principalId: number, roles: number): QueryProgress {
    return this.slice(view, offset, length, principalId, roles, undefined);
  }

  private slice(
    view: DataView,
    offset: number,
    length: number,
    principalId: number,
    roles: number,
    rest: QuerySlice | undefined,
  ): QueryProgress {
    const { machine, context } = this;
    const { replies } = context;
    if (machine.halt !== undefined) return rejected(SystemRejection.HALTED, machine.halt.position);
    if (machine.services.retired !== undefined) {
      return rejected(SystemRejection.HALTED, machine.appliedPosition);
    }
    const schemaId = schemaIdOf(view, offset);
    const served = machine.services.bySchemaId[schemaId];
    if (served === undefined) return rejected(SystemRejection.UNKNOWN_SCHEMA, schemaId);
    context.now = machine.clusterTimeUs;
    context.position = machine.appliedPosition;
    context.principalId = principalId;
    context.roles = roles;
    context.enter(served);
    context.randomCalls = 0;
    replies.stamp.at(machine.appliedPosition);
    replies.clear();
    const { service } = served;
    const countBefore = rowReads.count;
    try {
      this.rest = rest?.(this.reveal);
      if (rest === undefined) service.onQuery(view, offset, length, context);
      const rowCount = rowReads.count - countBefore;
      if (rowCount > QUERY_ROWS_MAX) this.onLargeQuery?.(machine.services.nameOf(view, offset), rowCount);
      const next = this.rest;
      if (next !== undefined) return () => this.slice(view, offset, length, principalId, roles, next);
      if (replies.records !== 1) throw new ReplyCountError(service.name, replies.records);
    } catch (error) {
      this.onError?.(error);
      return rejected(
        SystemRejection.QUERY_FAILED,
        error instanceof QueryTooLargeError ? error.rowsMax : undefined,
      );
    }
    return replies.bytes.subarray(RECORD_HEADER_BYTES, replies.messageEnd);
  }
}

function rejected(code: SystemRejection, value: number | undefined): Uint8Array {
  return encodeRejected({ schemaId: SYSTEM_SCHEMA_ID, code, value });
}
