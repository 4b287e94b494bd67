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

/** Answers queries beside the apply, with an output of its own and a context that refuses to change anything. */
export class QueryRunner {
  private readonly machine: QueriedState;
  private readonly onError: ((error: unknown) => void) | undefined;
  private readonly context: MachineContext;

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
  }

  query(view: DataView, offset: number, length: number, principalId: number, roles: number): Uint8Array {
    const { machine, context } = this;
    const { replies } = context;
    if (machine.halt !== undefined) return rejected(SystemRejection.HALTED, machine.halt.position);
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
    try {
      service.onQuery(view, offset, length, context);
      if (replies.records !== 1) throw new ReplyCountError(service.name, replies.records);
    } catch (error) {
      this.onError?.(error);
      return rejected(SystemRejection.QUERY_FAILED, undefined);
    }
    return replies.bytes.subarray(RECORD_HEADER_BYTES, replies.messageEnd);
  }
}

function rejected(code: SystemRejection, value: number | undefined): Uint8Array {
  return encodeRejected({ schemaId: SYSTEM_SCHEMA_ID, code, value });
}
