import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { Outcome } from "@lockstep/domain/contract/cluster-port";
import { application } from "@lockstep/test-kit/application";
import { expect, test } from "vitest";
import { withHistory } from "../history/history-port.ts";
import type { NodeHistory } from "../history/node-history.ts";

const SECOND_US = 1_000_000;
const APPLIED = 5_000_000;

/** Asks for a statement in front of a history with rows up to a position, which is reached ten seconds later. */
function askStatement(
  position: number,
  ask: NodeHistory["ask"],
  isQuarantined: boolean = false,
): { outcome: Outcome; text: string } {
  const time = position === 0 ? {} : { timeUs: 50 * SECOND_US };
  const figures = { position, ...time, lag: APPLIED - position, completeSince: 0, bytes: 0 };
  const status = (): object => ({ appliedPosition: APPLIED, clusterTimeUs: 60 * SECOND_US, isQuarantined });
  const query: ClusterClient["query"] = (_caller, _message, _options, listener, tag) =>
    listener.onAnswer(tag, Outcome.Replied, new Uint8Array(8), APPLIED);
  const port = withHistory(
    {
      submit() {},
      submitRun() {},
      subscribe() {},
      query,
      status,
      report() {},
      stages() {},
    } as unknown as ClusterClient,
    application,
    { figures, ask } as Partial<NodeHistory> as NodeHistory,
  );
  const { protocol } = application.projections!.find(
    (each) => each.protocol.named("Statement") !== undefined,
  )!;
  const message = new MessageBuffer();
  protocol.named("Statement")!.encode({ accountId: 1, assetId: 1 }, message);
  const answers: { outcome: Outcome; text: string }[] = [];
  const onAnswer = (_tag: number, outcome: Outcome, bytes: Uint8Array): void =>
    void answers.push({ outcome, text: new TextDecoder().decode(bytes) });
  const options = { consistency: "linearizable", timeoutMs: 5_000 } as const;
  port.query({ principalId: 1, roles: 0 }, message.message(), options, { onAnswer }, 1);
  expect(answers).toHaveLength(1);
  return answers[0]!;
}

test("a history that cannot catch up in time answers at once how far it is behind", () => {
  const { outcome, text } = askStatement(1_000_000, () => expect.unreachable("the history is asked"));
  expect(outcome).toBe(Outcome.HistoryBehind);
  expect(JSON.parse(text)).toEqual({ position: 1_000_000, behindCommands: 4_000_000, behindSeconds: 10 });
});

test("a query that waited in vain is answered how far the history is behind", () => {
  const { outcome, text } = askStatement(4_900_000, (_question, onTimeout) => onTimeout(undefined, 0));
  expect(outcome).toBe(Outcome.HistoryBehind);
  expect(JSON.parse(text)).toMatchObject({ position: 4_900_000, behindCommands: 100_000 });
});

test("a query without an answer from a history that has all rows is only late", () => {
  const { outcome } = askStatement(APPLIED, (_question, onTimeout) => onTimeout(undefined, 0));
  expect(outcome).toBe(Outcome.Unknown);
});

test("the delay of a history without rows has no seconds", () => {
  const { text } = askStatement(0, (_question, onTimeout) => onTimeout(undefined, 0));
  expect(JSON.parse(text)).toEqual({ position: 0, behindCommands: APPLIED });
});

test("a quarantined node answers nothing from its history", () => {
  const answer = askStatement(APPLIED, () => expect.unreachable("the history is asked"), true);
  expect(answer).toEqual({ outcome: Outcome.Overloaded, text: "this node is in quarantine: use another" });
});

test("a query that the history cannot take, as without the keyring, is refused with the cause", () => {
  const answer = askStatement(APPLIED, (_question, onAnswer) => onAnswer(undefined, 0, "no keyring"));
  expect(answer).toEqual({ outcome: Outcome.Overloaded, text: "no keyring" });
});
