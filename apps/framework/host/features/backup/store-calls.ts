import { isMarkedAsUntransferable } from "node:worker_threads";
import { BackupDamagedError } from "@lockstep/cluster/backup/backup-records";
import type { ObjectStore } from "@lockstep/cluster/backup/object-store";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

/** A call of a store in another thread or process. */
export interface StoreCall {
  readonly id: number;
  readonly method: keyof ObjectStore | "open";
  readonly args: readonly unknown[];
}

export interface StoreAnswer {
  readonly id: number;
  readonly result?: unknown;
  readonly error?: Pick<CodedError, "code" | "message"> | Pick<BackupDamagedError, "object" | "fault">;
}

export async function answerTo(store: ObjectStore, { id, method, args }: StoreCall): Promise<StoreAnswer> {
  if (method === "open") return { id };
  try {
    return {
      id,
      result: await (store[method] as (...given: readonly unknown[]) => Promise<unknown>)(...args),
    };
  } catch (error) {
    if (error instanceof BackupDamagedError) {
      return { id, error: { object: error.object, fault: error.fault } };
    }
    const { code = "BACKUP_STORE", message } = error as NodeJS.ErrnoException;
    return { id, error: { code, message } };
  }
}

export function errorOf(error: NonNullable<StoreAnswer["error"]>): CodedError {
  return "object" in error
    ? new BackupDamagedError(error.object, error.fault)
    : new CodedError(error.code, error.message);
}

/** Lists the memory that is moved to the other thread. Small buffers and Node's pool are copied. Shared memory needs neither. */
export function movable(values: readonly unknown[]): ArrayBuffer[] {
  return values.flatMap((value) =>
    value instanceof Uint8Array &&
    !(value.buffer instanceof SharedArrayBuffer) &&
    value.buffer.byteLength > Buffer.poolSize &&
    !isMarkedAsUntransferable(value.buffer)
      ? (value.buffer as ArrayBuffer)
      : [],
  );
}
