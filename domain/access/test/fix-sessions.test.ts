import { expect, test } from "vitest";
import { accessContract } from "../access-contract.ts";
import { accessCodecs, accessService, type Message } from "../access-messages.ts";
import { Access } from "../access-service.ts";
import { FIX_SERIES, FIX_SESSIONS, SHARES } from "../access-versions.ts";
import { Role } from "../../contract/context.ts";
import { type Outcome, Scenario } from "../../contract/test/scenario.ts";
import { loadState, recordState } from "../../contract/test/state-record.ts";

const NAME = "FUND/LOCKSTEP";
const ALICE = 11;
const BOB = 12;
const places = [
  { accountId: 2, position: 17, step: 2 },
  { accountId: 3, position: 9, step: 0 },
];

interface Begun {
  readonly access: Access;
  readonly as: (principalId: number) => Scenario;
}

function begun(): Begun {
  const access = new Access();
  const service = accessService(access);
  const scenario = new Scenario({ service, contract: accessContract, codecs: accessCodecs });
  scenario.activate(FIX_SESSIONS);
  return { access, as: (principalId) => scenario.as(principalId, Role.Trader) };
}

const open = ({ as }: Begun, principalId = ALICE, isReset = false): object =>
  as(principalId).when("OpenFixSession", { accountId: 2, name: NAME, isReset }).reply!;

type Report = Message<"RecordFixReports">["reports"][number];
const report = (number: number, orderId = 0, isOpen = false): Report => ({
  number,
  orderId,
  isOpen,
  bytes: Uint8Array.of(number % 256),
});

const record = ({ as }: Begun, reports: readonly Report[]): Outcome =>
  as(ALICE).when("RecordFixReports", {
    accountId: 2,
    name: NAME,
    epoch: 1,
    nextIncoming: 3,
    nextOutgoing: 1_004,
    places,
    reports,
  });

/** Lists the numbers of the kept messages. */
function kept({ as }: Begun): number[] {
  const numbers: number[] = [];
  for (let isLast = false; !isLast;) {
    const { reply } = as(ALICE).ask("FixReports", { accountId: 2, name: NAME, skipCount: numbers.length });
    numbers.push(...(reply!["reports"] as Report[]).map(({ number }) => number));
    isLast = reply!["isLast"] as boolean;
  }
  return numbers;
}

test("another gateway continues a session with its numbers and reports, and the first one may record no more", () => {
  const service = begun();
  expect(open(service)).toMatchObject({ epoch: 1, nextIncoming: 1, nextOutgoing: 1, places: [] });
  record(service, [report(2), report(3, 70, true)]).replies("FixReportsRecorded", { epoch: 1 });
  expect(open(service)).toMatchObject({
    epoch: 2,
    nextIncoming: 3,
    nextOutgoing: 1_004,
    places,
  });
  expect(kept(service).slice(-2)).toEqual([2, 3]);
  record(service, [report(4)]).isRejected("FixSessionTaken", 2);
});

// @before access 4
test("the last 500 reports are kept, and the last one of each open order", () => {
  const service = begun();
  open(service);
  record(service, [report(1, 70, true), report(2, 71, true), report(3, 72, true)]);
  for (let from = 4; from < 604; from += 200) {
    record(
      service,
      Array.from({ length: 200 }, (_, at) => report(from + at)),
    );
  }
  record(service, [report(604, 71, true), report(605, 72, false)]);
  const numbers = kept(service);
  expect(numbers.slice(0, 2)).toEqual([1, 106]);
  expect(numbers.length).toBe(501);
});

test("numbers begin anew when a client asks for it, and a session belongs to one principal", () => {
  const service = begun();
  open(service);
  record(service, [report(2), report(3, 70, true)]);
  expect(open(service, ALICE, true)).toMatchObject({ nextIncoming: 1, nextOutgoing: 1, places });
  expect(kept(service)).toEqual([0]); // The state of an open order, which has no number any more.
  service
    .as(BOB)
    .ask("FixReports", { accountId: 2, name: NAME, skipCount: 0 })
    .isRejected("UnknownFixSession");
  expect(open(service, BOB)).toMatchObject({ epoch: 1, places: [] });
});

test("snapshots have the sessions", () => {
  const service = begun();
  open(service);
  record(service, [report(1, 70, true), report(200), report(3, 71, true)]);
  const state = recordState(service.access, FIX_SESSIONS);
  expect(JSON.stringify(state)).toContain(NAME);
  expect(recordState(loadState(new Access(), state, FIX_SESSIONS), FIX_SESSIONS)).toEqual(state);
});

test("a session with a series keeps more than 500 messages, joins references, and is the same after a snapshot", () => {
  const service = begun();
  service.as(ALICE).activate(FIX_SERIES);
  open(service);
  const references = (number: number): Report => ({ ...report(number), bytes: Uint8Array.of(74, 10) });
  for (let first = 1_001; first <= 1_600; first += 200) {
    record(
      service,
      Array.from({ length: 200 }, (_, at) => ({ ...report(first + at), bytes: Uint8Array.of(56) })),
    );
  }
  record(service, [report(1_601, 70, true), report(0, 71, true), references(1_602), references(1_603)]);
  const numbers = (): number[] => {
    const { reply } = service.as(ALICE).ask("FixReports", { accountId: 2, name: NAME, skipCount: 0 });
    return (reply as unknown as Message<"FixReportList">).reports.map(({ number }) => number);
  };
  expect([numbers().length, ...numbers().slice(-2)]).toEqual([604, 1_601, 1_602]);
  const state = recordState(service.access, FIX_SERIES);
  expect(recordState(loadState(new Access(), state, FIX_SERIES), FIX_SERIES)).toEqual(state);
  open(service, ALICE, true);
  expect(numbers()).toEqual([0, 0, 0]);
});

test("references of many records come back whole and in order, in entries of up to 2 KiB", () => {
  const service = begun();
  service.as(ALICE).activate(FIX_SERIES);
  open(service);
  const lines = Array.from({ length: 300 }, (_, nth) => `J${String(nth).repeat(1 + (nth % 9))}\n`);
  for (const [nth, line] of lines.entries()) {
    record(service, [{ ...report(nth + 1), bytes: Buffer.from(line) }]);
  }
  const { reply } = service.as(ALICE).ask("FixReports", { accountId: 2, name: NAME, skipCount: 0 });
  const entries = (reply as unknown as Message<"FixReportList">).reports.map(({ bytes }) =>
    Buffer.from(bytes).toString(),
  );
  expect([entries.length, entries.join("")]).toEqual([3, lines.join("")]);
});

test("a series of numbers begins with a new session or a reset, and lasts across gateways", () => {
  const service = begun();
  const seriesOf = (principalId: number, isReset = false): unknown =>
    (open(service, principalId, isReset) as { series?: number }).series;
  // @before access 4
  expect(seriesOf(ALICE)).toBeUndefined();
  service.as(ALICE).activate(FIX_SERIES);
  // @before access 4
  expect(seriesOf(ALICE)).toBe(0);
  const all = [seriesOf(ALICE, true), seriesOf(BOB), seriesOf(BOB, true)];
  expect(new Set([0, ...all]).size).toBe(4);
  expect([seriesOf(ALICE), seriesOf(BOB)]).toEqual([all[0], all[2]]);
});

test("a session that begins after the log has lost one says when, also after a snapshot", () => {
  const service = begun();
  service.as(BOB).activate(FIX_SERIES);
  for (let nth = 0; nth <= 1_000; nth++) {
    service.as(BOB).when("OpenFixSession", { accountId: 3, name: `BOT${nth}`, isReset: false });
  }
  expect((open(service) as { lostUs: number }).lostUs).toBeGreaterThan(0);
  const loaded = new Access();
  loadState(loaded, recordState(service.access, FIX_SERIES), FIX_SERIES);
  expect(recordState(loaded, FIX_SERIES)).toEqual(recordState(service.access, FIX_SERIES));
  expect(open(service, ALICE, true)).toMatchObject({ lostUs: 0 });
});

test("a principal that opens too many sessions loses its own oldest ones", () => {
  const service = begun();
  service.as(ALICE).activate(SHARES);
  open(service);
  const names = { accountId: 3, name: "BOT0" };
  for (let nth = 0; nth < 1_200; nth++) {
    service.as(BOB).when("OpenFixSession", { ...names, name: `BOT${nth}`, isReset: true });
  }
  record(service, [report(1)]).replies("FixReportsRecorded", { epoch: 1 });
  service
    .as(BOB)
    .ask("FixReports", { ...names, skipCount: 0 })
    .isRejected("UnknownFixSession");
});

test("a principal that records too many bytes loses its own oldest session", () => {
  const service = begun();
  service.as(ALICE).activate(SHARES);
  open(service);
  record(service, [report(1)]);
  const progress = { epoch: 1, nextIncoming: 1, nextOutgoing: 1, places: [] };
  const reports = Array.from({ length: 25 }, (_, at) => ({ ...report(at), bytes: new Uint8Array(2_048) }));
  for (let nth = 0; nth < 700; nth++) {
    const names = { accountId: 3, name: `BOT${nth}` };
    service.as(BOB).when("OpenFixSession", { ...names, isReset: true });
    service.as(BOB).when("RecordFixReports", { ...names, ...progress, reports });
  }
  expect(kept(service)).toEqual([1]);
  service
    .as(BOB)
    .ask("FixReports", { accountId: 3, name: "BOT0", skipCount: 0 })
    .isRejected("UnknownFixSession");
});
