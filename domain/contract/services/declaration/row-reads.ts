import { CodedError } from "../../errors/coded-error.ts";

/** Most rows that a query may read in one turn: some milliseconds of the node's thread. */
export const QUERY_ROWS_MAX = 10_000;

export class QueryTooLargeError extends CodedError {
  constructor(
    query: string,
    readonly rowsMax: number,
  ) {
    super("QUERY_TOO_LARGE", tooManyRows(query, rowsMax));
  }
}

/**
 * Counts the rows that handlers read from tables, in this thread.
 *
 * Invariant: a limit is set only while the handler of a client's query runs, so it never changes what a logged command does.
 */
class RowReads {
  count = 0;
  private countMax = Infinity;
  private error: (() => Error) | undefined;

  /** Hot path. */
  add(): void {
    if (++this.count > this.countMax) throw this.error!();
  }

  /** @throws QueryTooLargeError, even if `read` has caught it */
  within<Result>(query: string, rowsMax: number, read: () => Result): Result {
    this.countMax = this.count + rowsMax;
    this.error = () => new QueryTooLargeError(query, rowsMax);
    try {
      const result = read();
      if (this.count > this.countMax) throw this.error();
      return result;
    } finally {
      this.countMax = Infinity;
    }
  }
}

export const rowReads: RowReads = new RowReads();

export function tooManyRows(query: string, rowsMax: number): string {
  return (
    `the query ${query} reads more than ${rowsMax} rows, and commands wait meanwhile: ` +
    "use an index, read a page with `limit`, keep a total in the state, or ask the history"
  );
}
