import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

/** A finding that stored bytes of a history are not those that were written. */
export interface HistoryDamage {
  readonly reason: string;
  /** True if only the content of some blocks is wrong, so that the others can be used. Otherwise LMDB may crash on the file. */
  readonly isContained: boolean;
}

export class HistoryDamagedError extends CodedError {
  constructor(readonly damage: HistoryDamage) {
    super("HISTORY_DAMAGED", `the history is damaged: ${damage.reason}`);
  }
}
