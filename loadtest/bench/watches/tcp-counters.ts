import { readFileSync } from "node:fs";

/** Counters of the repeated work of the system's TCP, over all connections of this machine (or network namespace). */
export interface TcpCounters {
  /** Segments that were sent again. */
  readonly retransmitted: number;
  /** Time-outs while waiting for an acknowledgement: a connection was idle for 200 ms, then 400, 800, … */
  readonly timeouts: number;
  /** Times that unread data exceeded a socket's memory, and was thrown away. */
  readonly pruned: number;
}

const FILES = ["/proc/net/snmp", "/proc/net/netstat"];

/** @returns `undefined` where there is no /proc */
export function readTcpCounters(): TcpCounters | undefined {
  try {
    const counters = parseCounters(FILES.map((path) => readFileSync(path, "utf8")).join(""));
    return {
      retransmitted: counters.get("Tcp:RetransSegs") ?? 0,
      timeouts: counters.get("TcpExt:TCPTimeouts") ?? 0,
      pruned: counters.get("TcpExt:PruneCalled") ?? 0,
    };
  } catch {
    return undefined; // Only Linux has the files.
  }
}

/** @param text lines by twos: names, and in the same order values, both behind a prefix that ends in a colon */
export function parseCounters(text: string): Map<string, number> {
  const lines = text.split("\n").map((line) => line.split(" "));
  const counters = new Map<string, number>();
  for (let at = 0; at + 1 < lines.length; at += 2) {
    const [prefix, ...names] = lines[at]!;
    names.forEach((name, n) => counters.set(prefix + name, Number(lines[at + 1]![n + 1])));
  }
  return counters;
}

/** Returns the difference of two readings. */
export function countedBetween(
  before: TcpCounters | undefined,
  after: TcpCounters | undefined,
): TcpCounters | undefined {
  if (before === undefined || after === undefined) return undefined;
  return {
    retransmitted: after.retransmitted - before.retransmitted,
    timeouts: after.timeouts - before.timeouts,
    pruned: after.pruned - before.pruned,
  };
}
