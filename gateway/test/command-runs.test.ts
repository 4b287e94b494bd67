import { expect, test } from "vitest";
import { KeyLimits } from "../access/key-limits.ts";
import { Catalog } from "../catalog.ts";
import { type Caller, Outcome, type RunListener, type SessionRun } from "../cluster-port.ts";
import { defaultLimits } from "../limits.ts";
import { CommandChain } from "../requests/command-chain.ts";
import { PendingAnswers } from "../requests/pending-answers.ts";
import { Requests } from "../requests/requests.ts";
import { MemoryCluster } from "./memory-cluster.ts";
import { kioskProtocol, STOCK } from "./test-gateway.ts";

const stock = new Catalog([kioskProtocol]).request("command", "kiosk.stock").encode(STOCK);
const view = new DataView(Uint8Array.from(stock).buffer);

/** A port that answers nothing by itself. */
class RunCluster extends MemoryCluster {
  override isSilent = true;
  takesRuns = true;
  readonly runs: { caller: Caller; run: SessionRun; listener: RunListener }[] = [];

  submitRun(caller: Caller, run: SessionRun, _timeoutMs: number, listener: RunListener): boolean {
    if (this.takesRuns) this.runs.push({ caller, run, listener });
    return this.takesRuns;
  }
}

function gateway(
  capacity: number = 100,
  limits?: KeyLimits,
): {
  port: RunCluster;
  pending: PendingAnswers;
  answers: string[];
  send: (...numbers: number[]) => void;
} {
  const [port, pending, chain] = [new RunCluster(), new PendingAnswers(capacity), new CommandChain()];
  const options = { protocols: [kioskProtocol], limits: defaultLimits, forward: true, monotonicNow: () => 0 };
  const requests = new Requests(port, pending, options);
  const answers: string[] = [];
  const send = (...numbers: number[]): void => {
    const commands = numbers.map((number) => ({ number, offset: 0, length: stock.length }));
    const identity = { sessionHash: new Uint8Array(16), number: numbers[0], acknowledged: 0, chain };
    requests.submitRun(
      { principalId: 1, roles: 1, limits },
      { view, commands, identity },
      { onRunAnswer: (index, outcome) => answers.push(`${numbers[index]}: ${outcome}`) },
    );
  };
  return { port, pending, answers, send };
}

const orderOf = ({ submits }: RunCluster): string[] =>
  submits.map(({ options: { sequence } }) => `${sequence!.number} after ${sequence!.after}`);

test("commands keep their order, whether the port takes them together or one by one", () => {
  const { port, pending, send } = gateway();
  send(1, 2);
  port.takesRuns = false;
  send(4, 5);
  port.takesRuns = true;
  send(6, 7);
  send(2, 4);
  expect(orderOf(port)).toEqual(["4 after 2", "5 after 4"]);
  expect(port.runs.map(({ run }) => run.after)).toEqual([0, 5, 0]);
  expect(pending.inFlight).toBe(8);
});

test("a run frees its room with its last answer", () => {
  const { port, pending, answers, send } = gateway();
  send(1, 2);
  for (const index of [1, 1, 0]) port.runs[0].listener.onRunAnswer(index, Outcome.Replied, view, 0, 8, 1);
  expect(answers).toEqual([`2: ${Outcome.Replied}`, `1: ${Outcome.Replied}`]);
  expect(pending.inFlight).toBe(0);
});

test("the unanswered commands of a run end as unknown, and their late answers are dropped", () => {
  const { port, pending, answers, send } = gateway();
  send(1, 2);
  const { listener } = port.runs[0];
  listener.onRunAnswer(0, Outcome.Replied, view, 0, 8, 1);
  pending.sweep(Number.MAX_SAFE_INTEGER);
  send(3);
  listener.onRunAnswer(1, Outcome.Replied, view, 0, 8, 2);
  expect(answers).toEqual([`1: ${Outcome.Replied}`, `2: ${Outcome.Unknown}`]);
  expect(pending.inFlight).toBe(1);
});

test("of a run that is too long for the principal's share, the commands that fit are sent", () => {
  const { port, answers, send } = gateway(2);
  send(1, 2, 3);
  expect(port.runs).toEqual([]);
  expect(orderOf(port)).toEqual(["1 after 0", "2 after 1"]);
  expect(answers).toEqual([`3: ${Outcome.Overloaded}`]);
});

test("a key with limits sends a run only if it may send each of its commands", () => {
  const [allowed, refused] = ["", "7"].map((accounts) => {
    const { port, send } = gateway(100, new KeyLimits(3, { rights: [], accounts, addresses: "" }));
    send(1, 2);
    return port;
  });
  expect(allowed.runs.map(({ caller }) => caller)).toEqual([{ principalId: 1, roles: 3 }]);
  expect(refused.runs).toEqual([]);
  expect(refused.submits.filter(({ caller }) => caller.roles !== 0)).toEqual([]);
});
