import { Problem } from "../problem.ts";
import { invalidParameter } from "../requests/request-options.ts";
import { checkMembers } from "../websocket/json-message.ts";
import type { FeedChannel, Fields, StreamRequest } from "./feed.ts";

/** Member `subscribe` or `unsubscribe` of a message that names a channel of the feed. */
export type FeedRequest = Fields & { readonly channel: string };

export type WantedStream = Omit<StreamRequest, "principal">;

export function isFeedRequest(request: unknown): request is FeedRequest {
  const { channel } = (request ?? {}) as { readonly channel?: unknown };
  return typeof channel === "string" && !channel.includes(".");
}

/** Lists the streams that a request names. @throws Problem */
export function wantedStreams(
  channel: FeedChannel,
  request: FeedRequest,
  streamsMax: number,
): WantedStream[] {
  const { subject, options: declared = {}, resumes } = channel;
  checkMembers(request, ["channel", subject, ...Object.keys(declared), ...(resumes ? ["from"] : [])]);
  const options = Object.fromEntries(
    Object.entries(declared).map(([name, { values, default: defaultValue }]) => {
      const value = (request[name] ?? defaultValue) as number | string;
      if (!values.includes(value)) throw invalidParameter(name, value, `one of ${values.join(", ")}`);
      return [name, value];
    }),
  );
  const from = request["from"] ?? undefined;
  if (subject === "accountId") return [{ key: accountOf(request), options, from: cursorIn(from, "from") }];
  const symbols = symbolsOf(request, streamsMax);
  const cursors = cursorsBySymbol(from, symbols);
  return symbols.map((key) => ({ key, options, from: cursorIn(cursors.get(key), `from.${key}`) }));
}

function accountOf({ accountId }: FeedRequest): string {
  const text = typeof accountId === "number" ? String(accountId) : accountId;
  if (typeof text === "string" && /^[1-9]\d{0,9}$/.test(text)) return text;
  throw invalidParameter("accountId", accountId ?? null, "the id of an account");
}

function symbolsOf({ symbols }: FeedRequest, streamsMax: number): readonly string[] {
  const isSymbol = (symbol: unknown): symbol is string =>
    typeof symbol === "string" && symbol.length > 0 && symbol.length <= SYMBOL_LENGTH_MAX;
  if (!Array.isArray(symbols) || symbols.length === 0 || !symbols.every(isSymbol)) {
    throw new Problem("INVALID_PARAMETER", 'symbols takes a list of one or more, such as ["BTC-USD"].', {
      field: "symbols",
    });
  }
  if (symbols.length > streamsMax) throw tooManyStreams(streamsMax);
  return [...new Set(symbols)];
}

/** A cursor under a misspelt symbol is refused: its events would be lost without a word. */
function cursorsBySymbol(from: unknown, symbols: readonly string[]): ReadonlyMap<string, unknown> {
  if (from === undefined) return new Map();
  if (typeof from === "string" && symbols.length === 1) return new Map([[symbols[0], from]]);
  if (typeof from !== "object" || from === null || Array.isArray(from)) {
    throw new Problem("INVALID_PARAMETER", 'from takes a cursor for each symbol: {"BTC-USD": "…"}.', {
      field: "from",
    });
  }
  checkMembers(from, symbols);
  return new Map(Object.entries(from));
}

function cursorIn(value: unknown, field: string): string | undefined {
  if (value === undefined || value === null || typeof value === "string") return value ?? undefined;
  throw new Problem("INVALID_PARAMETER", `${field} takes a cursor from an earlier message.`, { field });
}

export function tooManyStreams(streamsMax: number): Problem {
  return new Problem("TOO_MANY_SUBSCRIPTIONS", `A connection has at most ${streamsMax} streams of the feed.`);
}

const SYMBOL_LENGTH_MAX = 64;
