import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { defineService, u32 } from "@lockstep/host/service";
import { afterAll, describe, expect, test, vi } from "vitest";
import { testKit } from "../test-kit.ts";
import { operator, withAccounts } from "./accounts.ts";

const folder = mkdtempSync(join(tmpdir(), "recorded-log-"));
afterAll(() => rmSync(folder, { recursive: true }));
const { past } = testKit(withAccounts());

const message = (name: string, fields: object): object => ({ service: "accounts", name, fields });
const line = (command: string, fields: object, reply: object, ...events: object[]): object => ({
  at: "2026-01-01T09:00:00Z",
  principalId: operator.principalId,
  roles: operator.roles,
  command,
  fields,
  reply,
  events,
});
const setup = [
  line("CreateAsset", { code: "USD", decimals: 2 }, message("AssetCreated", { assetId: 1 })),
  line("OpenAccount", { ownerPrincipalId: 11 }, message("AccountOpened", { accountId: 1 })),
];
const balance = { accountId: 1, assetId: 1 };
const moved = (free: number, more: object = {}): object =>
  message("BalanceMoved", { ...balance, free, held: 0, ...more });
const deposit = (amount: number, free: number): object =>
  line("Deposit", { ...balance, amount }, moved(free), message("BalanceChanged", { amount, free }));
const [first, second] = [deposit(2, 2), deposit(3, 5)];
const refused = line(
  "Withdraw",
  { ...balance, amount: 9 },
  message("Rejected", { code: "INSUFFICIENT_FUNDS" }),
);

function play(...lines: readonly object[]): void {
  const file = join(folder, "past.jsonl");
  writeFileSync(file, [...setup, ...lines].map((line) => JSON.stringify(line)).join("\n"));
  past(pathToFileURL(file));
}

test("a recorded log whose commands are answered as they were passes", () => {
  expect(() => play(first, second, refused)).not.toThrow();
});

test("commands with other answers are listed, with both", () => {
  const reply = moved(6);
  expect(() => play(first, { ...second, reply }, { ...refused, reply })).toThrow(
    /line 4, Deposit {.*"amount":3}, was accepted with {.*"free":6.*}, and would now be accepted with {.*"free":5.*}\n.*line 5, Withdraw {.*"amount":9}, was accepted with {.*"free":6.*}, and would now be refused \(INSUFFICIENT_FUNDS, 5\)/,
  );
  expect(() => play({ ...first, events: [] })).toThrow(
    /published nothing, and would now publish BalanceChanged/,
  );
});

test("fields that only one of the builds knows are no difference", () => {
  expect(() => play({ ...first, reply: moved(2, { note: "gone" }) })).not.toThrow();
});

test("a command without an answer asks for a recording", () => {
  expect(() => play({ ...first, reply: undefined })).toThrow("RECORD=1");
});

describe("after a new version", () => {
  const file = join(folder, "rides.jsonl");
  const ride = `${JSON.stringify({ at: "2026-01-01T09:00:00Z", principalId: 1, roles: 1, command: "Ride", fields: {} })}\n`;
  const playWith = (version: number, priceIn: (version: number) => number): void =>
    testKit(
      defineService({
        name: "bikes",
        doc: "Charges for rides.",
        module: import.meta.url,
        version,
        state: {},
        commands: {
          Ride: {
            reply: { price: u32("its price") },
            handle: (_, context) => ({ price: priceIn(context.version) }),
          },
        },
      }),
    ).past(pathToFileURL(file));
  function record(text: string, ...build: Parameters<typeof playWith>): string {
    writeFileSync(file, text);
    vi.stubEnv("RECORD", "1");
    playWith(...build);
    vi.unstubAllEnvs();
    return readFileSync(file, "utf8");
  }
  const raised = (version: number): number => (version >= 2 ? 12 : 10);

  test("the past passes with the branch, and fails without it", () => {
    record(ride, 1, () => 10);
    expect(() => playWith(2, raised)).not.toThrow();
    expect(() => playWith(2, () => 12)).toThrow('line 1, Ride {}, was accepted with {"price":10}');
  });

  test("appended lines are recorded in it, and the others stay", () => {
    const before = record(ride, 1, () => 10);
    expect(record(before + ride + ride, 2, raised).startsWith(before)).toBe(true);
    expect(() => playWith(3, (version) => (version >= 3 ? 15 : raised(version)))).not.toThrow();
    expect(() => playWith(2, () => 10)).toThrow(/^2 commands[^]*line 2[^]*line 3/);
  });

  test("a file without versions runs in the newest, and its failure says how to name them", () => {
    writeFileSync(file, record(ride, 1, () => 10).replace(/,"versions":{.*?}/, ""));
    expect(() => playWith(1, raised)).not.toThrow();
    expect(() => playWith(2, raised)).toThrow("The file names no versions");
  });
});
