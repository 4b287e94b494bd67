import type { AnyModel } from "../../checkers/history-check.ts";

/** A client's request with the time at which the cluster applied it. */
export interface AskedMessage {
  readonly message: Uint8Array;
  /** Cluster time at its position. */
  readonly nowUs: number;
}

/** Part of an operation that concerns one object. */
export interface Part {
  readonly object: string;
  readonly input: unknown;
  readonly output: unknown;
}

/**
 * Converts messages of services into operations on the objects of models. It gets the commands in the order of the
 * log, and may keep state, such as the market of each order.
 */
export interface Historian {
  /** Returns no part if no model covers the message. @param reply may have padding at its end */
  partsOf(asked: AskedMessage, reply: Uint8Array): readonly Part[];
  modelOf(object: string): AnyModel;
}
