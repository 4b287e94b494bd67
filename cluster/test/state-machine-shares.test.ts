import { SystemRejection } from "@lockstep/domain/contract/errors/system-rejections";
import { expect, test } from "vitest";
import { KEY_RATES } from "../state-machine/exactly-once.ts";
import type {
  StateMachine,
  StateMachineLimits,
  StateMachineOptions,
} from "../state-machine/state-machine.ts";
import { encodeActivateVersion } from "../state-machine/system-messages.ts";
import type { TestCommand } from "./state-machine-batches.ts";
import {
  answers,
  machineWithSession,
  newMachine,
  Note,
  note,
  Notes,
  savedBy,
} from "./state-machine-notes.ts";

const [GREEDY, OTHER] = [7, 8];
const TEN_MINUTES_US = 600_000_000;

class SharingNotes extends Notes {
  readonly sharesSince = 2;
  readonly riskReducing = new Set<number>([Note.CancelReminder]);
  keysPerSecond: number | undefined;
  readonly idempotencyRate = (): number | undefined => this.keysPerSecond;
}

interface Cluster {
  machine: StateMachine;
  activate(version?: number): void;
  setRate(keysPerSecond: number): void;
  restart(): void;
  /** Sends commands, each with a new idempotency key. @returns how many were applied */
  send(principalId: number, count: number, message?: (nth: number) => Uint8Array, afterUs?: number): number;
}

function clusterWith(limits: Partial<StateMachineLimits>): Cluster {
  const options: Partial<StateMachineOptions> = {
    services: () => [new SharingNotes()],
    versionMax: KEY_RATES,
    limits,
  };
  const { machine, maker, sessionId } = machineWithSession(options);
  const full = [SystemRejection.IDEMPOTENCY_TABLE_FULL, SystemRejection.TIMERS_FULL];
  let sent = 0;
  return {
    machine,
    activate(version = 2) {
      this.machine.apply(maker.system([encodeActivateVersion(version)]));
    },
    setRate(keysPerSecond) {
      (this.machine.services.inOrder[0] as SharingNotes).keysPerSecond = keysPerSecond;
    },
    restart() {
      const sections = savedBy(this.machine);
      this.machine = newMachine(options);
      this.machine.load(sections);
    },
    send(principalId, count, message = () => note(Note.Write), afterUs = 0) {
      const first = sent + 1;
      const commands = Array.from({ length: count }, (): TestCommand => {
        sent++;
        return { principalId, message: message(sent), idempotency: { key: `${sent}`, content: "" } };
      });
      const all = answers(this.machine.apply(maker.make([{ sessionId, first, commands }], afterUs)));
      return all.filter((answer) => !full.some((code) => answer.startsWith(`no 0/${code} `))).length;
    },
  };
}

test("before the activation, one principal can take all idempotency keys", () => {
  const cluster = clusterWith({ idempotencyKeysMax: 960 });
  expect(cluster.send(GREEDY, 1_000)).toBe(960);
  expect(cluster.send(OTHER, 1, () => note(Note.CancelReminder))).toBe(0);
});

test("a principal gets its share of the idempotency keys, and again when they have expired", () => {
  const cluster = clusterWith({ idempotencyKeysMax: 960 });
  cluster.activate();
  expect(cluster.send(GREEDY, 1_000)).toBe(800);
  expect(cluster.send(OTHER, 50)).toBe(50);
  expect(cluster.send(GREEDY, 1_000, undefined, TEN_MINUTES_US)).toBe(800);
});

test("the table of idempotency keys keeps the size of earlier releases until its version is active", () => {
  const cluster = clusterWith({});
  const { limits } = cluster.machine.idempotency;
  cluster.activate(KEY_RATES - 1);
  expect([limits.idempotencyKeysMax, limits.idempotencyBytesMax]).toEqual([2 ** 20, 2 ** 28]);
  cluster.activate(KEY_RATES);
  expect([limits.idempotencyKeysMax, limits.idempotencyBytesMax]).toEqual([2 ** 22, 160 * 2 ** 22]);
});

test("a higher rate makes room at once, and a lower one evicts no key", () => {
  const cluster = clusterWith({ idempotencyKeysMax: 240 });
  cluster.activate(KEY_RATES);
  expect(cluster.send(GREEDY, 1_000)).toBe(200);
  cluster.setRate(20_000);
  expect(cluster.send(GREEDY, 1_000)).toBe(600);
  cluster.setRate(2_500);
  expect([cluster.send(GREEDY, 1), cluster.machine.idempotency.count]).toEqual([0, 800]);
  expect(cluster.send(GREEDY, 1_000, undefined, TEN_MINUTES_US)).toBe(101);
});

test("a principal gets its share of the bytes of kept replies", () => {
  const cluster = clusterWith({ idempotencyBytesMax: 38_400, replyBytesMax: 64 });
  cluster.activate();
  expect(cluster.send(GREEDY, 1_000)).toBe(800);
  expect(cluster.send(OTHER, 50)).toBe(50);
});

test("a node that starts from a snapshot knows the shares, and counts earlier keys for no principal", () => {
  const [running, restarted] = [1, 2].map(() => clusterWith({ idempotencyKeysMax: 960 }));
  for (const cluster of [running, restarted]) {
    cluster.send(GREEDY, 450);
    if (cluster === restarted) cluster.restart();
    cluster.activate();
    cluster.send(GREEDY, 300);
    if (cluster === restarted) cluster.restart();
    expect(cluster.send(GREEDY, 300)).toBe(100);
  }
  expect(restarted.machine.stateHash()).toBe(running.machine.stateHash());
});

test("a command that reduces risk is applied when the principal's keys are used up", () => {
  const cluster = clusterWith({ idempotencyKeysMax: 4 });
  cluster.activate();
  expect(cluster.send(GREEDY, 9)).toBe(4);
  expect(cluster.send(GREEDY, 9, () => note(Note.CancelReminder))).toBe(9);
  expect(cluster.machine.idempotency.count).toBe(4);
});

test("a command that reduces risk is applied when there is no room for timers", () => {
  const cluster = clusterWith({ timersMax: 4 });
  cluster.activate();
  expect(cluster.send(GREEDY, 9, (nth) => note(Note.Remind, nth, 10))).toBe(4);
  expect(cluster.send(OTHER, 1, () => note(Note.CancelReminder, 1))).toBe(1);
  expect(cluster.machine.timers.count).toBe(3);
});
