import type { Context, QuerySlice } from "../../context.ts";
import type { AnyHandler } from "./any-declaration.ts";
import { rowReads } from "./row-reads.ts";
import { TextSearch } from "./text-search.ts";

/** Runs a handler, and writes its reply or rejection. */
type Answering = (handle: AnyHandler) => void;

/**
 * Answers a query of a declared service. Only a client's query is limited and sliced: one that a command asks is part of the log.
 *
 * @param query name in the error
 */
export function answerQuery(
  query: string,
  rowsMax: number,
  handle: AnyHandler,
  context: Context,
  answering: Answering,
): void {
  const { continueQuery } = context;
  const sliceOf =
    (
      step: (fields: object, own: object, reveal: (value: string) => string) => object | undefined,
    ): QuerySlice =>
    (reveal) => {
      let answer: object | undefined;
      answering((fields, own) => {
        const read = (): object | undefined => step(fields, own, reveal);
        return (answer = continueQuery === undefined ? read() : rowReads.within(query, rowsMax, read));
      });
      if (!(answer instanceof TextSearch)) return undefined;
      const search = answer as TextSearch<unknown, object, object>;
      return sliceOf((_fields, own, decrypt) => search.step(own, decrypt));
    };
  let next = sliceOf((fields, own) => handle(fields, own))(asStored);
  if (next !== undefined && continueQuery !== undefined) return continueQuery(next);
  while (next !== undefined) next = next(asStored);
}

const asStored = (value: string): string => value;
