import type { LockstepApi } from "@lockstep/trading/client";
import type { Caller } from "@lockstep/gateway/cluster-port";
import type { Exchange } from "../exchange.ts";
import { BinanceError } from "../requests/binance-error.ts";
import type { Parameters } from "../requests/parameters.ts";

/** Time range of a query for the past: `fromUs` is included, `toUs` is not. */
export interface TimeRange {
  readonly fromUs?: number;
  readonly toUs?: number;
}

/** Reads `startTime` and `endTime`, which is included. */
export function timeRange(parameters: Parameters): TimeRange {
  const startMs = parameters.time("startTime");
  const endMs = parameters.time("endTime");
  if (startMs !== undefined && endMs !== undefined && startMs > endMs) {
    throw new BinanceError(-1023, "Start time is greater than end time.");
  }
  return {
    ...(startMs === undefined ? {} : { fromUs: startMs * 1_000 }),
    ...(endMs === undefined ? {} : { toUs: (endMs + 1) * 1_000 }),
  };
}

type Queries = LockstepApi["queries"];
/** Type of the entries in a reply's only list. */
type RowOf<Reply> = {
  [Name in keyof Reply]-?: Reply[Name] extends readonly (infer Row)[] ? Row : never;
}[keyof Reply];

/** Iterates over the rows of a query for the past. Each page is read when its first row is needed. */
export async function* rowsOf<Path extends keyof Queries>(
  exchange: Exchange,
  caller: Caller,
  path: Path,
  fields: Queries[Path]["fields"],
): AsyncGenerator<RowOf<Queries[Path]["reply"]>> {
  let next: { readonly cursor?: string } = {};
  do {
    const page: object = await exchange.query(caller, path, { ...fields, ...next });
    yield* Object.values(page).find(Array.isArray) as RowOf<Queries[Path]["reply"]>[];
    next = "cursor" in page ? { cursor: page.cursor as string } : {};
  } while (next.cursor !== undefined);
}

/** Returns the first `count` rows, or all if there are fewer. */
export async function firstOf<Row>(rows: AsyncIterable<Row>, count: number): Promise<Row[]> {
  const found: Row[] = [];
  for await (const row of rows) {
    found.push(row);
    if (found.length === count) break;
  }
  return found;
}
