import { expect, test } from "vitest";
import { readU53 } from "@lockstep/domain/contract/values/integers";
import { Consistency, FRAME_HEADER_BYTES } from "../client-protocol/frame.ts";
import { limits } from "../limits.ts";
import { PendingQueries } from "../client-protocol/pending-queries.ts";
import type { ServedClient } from "../client-protocol/served-client.ts";
import type { QueryProgress } from "../state-machine/state-machine-queries.ts";

test("a client that asked for many large answers waits, and the others do not", () => {
  const host = {
    nowMs: 0,
    appliedIndex: 1,
    appliedPosition: 1,
    haltedReason: undefined,
    readIndex: () => {},
    runQuery: () => new Uint8Array(limits.answeringBytesMax / 2),
  };
  const queries = new PendingQueries(host, host, 0);
  let answered: number[] = [];
  const client = {
    closed: false,
    send: (frame: Uint8Array) => answered.push(readU53(new DataView(frame.buffer), FRAME_HEADER_BYTES)),
  } as unknown as ServedClient;
  const ask = (queryId: number, principalId: number): void => {
    const header = { queryId, principalId, minPosition: 0, deadlineMs: 0, roles: 0 };
    queries.add(client, { ...header, consistency: Consistency.Local }, new Uint8Array(8));
  };
  for (const queryId of [1, 2, 3, 4, 5]) ask(queryId, 7);
  ask(6, 8);
  const turns: number[][] = [];
  do {
    answered = [];
    queries.answer();
    turns.push(answered);
  } while (queries.isBehind);
  expect(turns).toEqual([
    [1, 2],
    [6, 3],
    [4, 5],
  ]);
});

test("a read is answered although the leader is farther away than the time after which it is asked again", () => {
  const host = {
    nowMs: 0,
    appliedIndex: 1,
    appliedPosition: 1,
    haltedReason: undefined,
    readIndex: (request: number) => underWay.push({ request, arrivesMs: host.nowMs + 700 }),
    runQuery: () => new Uint8Array(8),
  };
  const underWay: { request: number; arrivesMs: number }[] = [];
  const queries = new PendingQueries(host, host, 0);
  let answeredMs = 0;
  const client = { closed: false, send: () => (answeredMs = host.nowMs) } as unknown as ServedClient;
  const header = { queryId: 1, principalId: 7, minPosition: 0, deadlineMs: 0, roles: 0 };
  queries.add(client, { ...header, consistency: Consistency.Linearizable }, new Uint8Array(8));
  for (; host.nowMs < 5_000 && answeredMs === 0; host.nowMs += 10) {
    while (underWay[0]?.arrivesMs === host.nowMs) queries.onReadIndex(underWay.shift()!.request, 1);
    queries.ask();
    queries.answer();
  }
  expect(answeredMs).toBe(700);
});

test("the present is reached when all is applied that was committed at the call", () => {
  const requests: number[] = [];
  const host = {
    nowMs: 0,
    appliedIndex: 3,
    appliedPosition: 3,
    haltedReason: undefined,
    readIndex: (request: number) => void requests.push(request),
    runQuery: () => new Uint8Array(8),
  };
  const queries = new PendingQueries(host, host, 0);
  let reachedCount = 0;
  queries.whenPresent(() => reachedCount++);
  queries.ask();
  queries.answer();
  expect([requests, reachedCount]).toEqual([[1], 0]);
  queries.onReadIndex(1, 5);
  queries.answer();
  expect(reachedCount).toBe(0);
  host.appliedIndex = 5;
  queries.answer();
  queries.answer();
  expect(reachedCount).toBe(1);
});

test("a turn has one slice of all searches, which take turns, and other queries pass them", () => {
  let done: number[] = [];
  const slices = (principalId: number, left: number): QueryProgress => {
    done.push(principalId);
    return left === 1 ? new Uint8Array(8) : () => slices(principalId, left - 1);
  };
  const host = {
    nowMs: 0,
    appliedIndex: 1,
    appliedPosition: 1,
    haltedReason: undefined,
    readIndex: () => {},
    runQuery: (_view: DataView, _length: number, principalId: number) =>
      slices(principalId, principalId === 9 ? 1 : 3),
  };
  const queries = new PendingQueries(host, host, 0);
  const client = { closed: false, send: () => {} } as unknown as ServedClient;
  const ask = (principalId: number): void => {
    const header = { queryId: principalId, principalId, minPosition: 0, deadlineMs: 0, roles: 0 };
    queries.add(client, { ...header, consistency: Consistency.Local }, new Uint8Array(8));
  };
  [7, 8].forEach(ask);
  const turns: number[][] = [];
  do {
    done = [];
    if (turns.length === 1) ask(9);
    queries.answer();
    turns.push(done);
  } while (queries.isBehind);
  expect(turns).toEqual([[7, 8], [7, 9], [8], [7], [8]]);
});
