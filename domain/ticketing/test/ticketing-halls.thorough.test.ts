import { existsSync, readFileSync } from "node:fs";
import { externalData, missingData } from "@lockstep/test-kit/external-data";
import { describe, expect, test } from "vitest";
import { Ledger } from "../../accounts/ledger.ts";
import { Role } from "../../contract/context.ts";
import { MessageBuffer, NO_VIEW } from "../../contract/message-buffer.ts";
import { demoHall, demoHallPlan } from "../halls/demo-hall.ts";
import { type HallPlan, type RowPlan, chartCommands } from "../halls/hall-plan.ts";
import {
  decoders,
  encoders,
  SalePhase,
  SeatAttributes,
  ticketingService,
  Together,
} from "../ticketing-messages.ts";
import { Ticketing } from "../ticketing-service.ts";
import { FakeContext } from "../../contract/test/fixtures/fake-context.ts";
import { BoxOfficeHost, type Message, customer, payee } from "./ticketing-host.ts";

const terms = {
  showId: 1,
  chartId: 1,
  assetId: 1,
  payeeAccountId: payee,
  onSaleAt: 0,
  holdDurationUs: 60_000_000,
  extensionUs: 0,
  accountSeatsMax: 65_535,
  name: "Show",
  prices: [{ category: 1, price: 10 }],
};

function holdBest(host: BoxOfficeHost, seatCount: number, changes: object = {}): Message {
  const wish = {
    showId: 1,
    accountId: 2,
    seatCount,
    attributesAllowed: 0,
    together: Together.Section,
    ...changes,
  };
  return host.send("HoldBestAvailable", wish, customer(2))[0];
}

function seatsOf(message: Message): number[] {
  return (message.seats as { seat: number }[]).map(({ seat }) => seat);
}

describe("the demo hall", () => {
  test("is built by its commands, with two shows on sale and one announced", () => {
    const host = new BoxOfficeHost();
    const commands = demoHall({ assetId: 1, payeeAccountId: payee, onSaleAt: 5_000_000 });
    const replies = commands.map((command) => host.send(command)[0].message);
    expect(new Set(replies)).toEqual(new Set(["ChartChanged", "ShowChanged"]));
    expect(host.send("Shows")[0]).toMatchObject({
      shows: [
        { showId: 1, phase: SalePhase.OnSale, freeCount: 480 },
        { showId: 2, phase: SalePhase.Announced, freeCount: 480 },
        { showId: 100, phase: SalePhase.OnSale, freeCount: 480 },
      ],
    });
    expect(host.send("Chart", { chartId: 1 })[0]).toMatchObject({ seatCount: 362, isSealed: true });
  });

  test("has every seat in a place of its own", () => {
    const places = demoHallPlan().sections.flatMap((section) =>
      "rows" in section ? section.rows.flatMap(({ seats }) => seats.map(({ x, y }) => `${x}, ${y}`)) : [],
    );
    expect(new Set(places).size).toBe(362);
  });

  test("sells its best seats in the first rows, on one side of the aisle", () => {
    const host = new BoxOfficeHost();
    for (const command of demoHall({ assetId: 1, payeeAccountId: payee, onSaleAt: 0 })) host.send(command);
    const pair = seatsOf(holdBest(host, 2, { sectionNumber: 1 }));
    expect(pair).toEqual([5, 6]); // The pair is in row A, and is the first two seats left of the aisle; those to the right are as near.
  });

  test("has places for wheelchairs with a companion beside them", () => {
    const host = new BoxOfficeHost();
    for (const command of demoHall({ assetId: 1, payeeAccountId: payee, onSaleAt: 0 })) host.send(command);
    const attributesAllowed = SeatAttributes.Accessible | SeatAttributes.Companion;
    const held = holdBest(host, 4, { sectionNumber: 1, attributesAllowed });
    expect(held.message).toBe("HoldPlaced");
  });
});

interface HallFile {
  sections: string[];
  seats: { section: string; row: string; seat: string; x: number; y: number }[];
}

/**
 * Converts the real hall to a plan. Seats of a row are in the order of their numbers; if the file names no
 * row, seats at one height are a row. Seats are beside each other if they are at most one and a half seat
 * pitches apart.
 */
function planOf(file: HallFile): HallPlan {
  const pitch = 22.5;
  const sections = file.sections.map((name) => {
    const rows = new Map<string, HallFile["seats"]>();
    for (const seat of file.seats.filter(({ section }) => section === name)) {
      const rowName = seat.row === "" ? `y${seat.y}` : seat.row;
      rows.set(rowName, [...(rows.get(rowName) ?? []), seat]);
    }
    const plans = [...rows].map(([rowName, seats]): RowPlan => {
      const isNamed = seats[0].row !== "";
      seats.sort((a, b) => (isNamed ? Number(a.seat) - Number(b.seat) : a.x - b.x));
      const planned = seats.map(({ seat, x, y }, index) => {
        const before = seats[index - 1];
        const apart = before === undefined ? Infinity : Math.hypot(x - before.x, y - before.y);
        return { label: seat, x, y, category: 1, attributes: 0, besidePrevious: apart <= 1.5 * pitch };
      });
      return { name: rowName, seats: planned };
    });
    return { name, rows: plans.sort((a, b) => a.seats[0].y - b.seats[0].y) };
  });
  return { chartId: 1, name: "Real hall", focalX: 592, focalY: 0, sections };
}

const hallPath = externalData("data/hall-1115-seats.json");
const hasHall = existsSync(hallPath);

describe.skipIf(!hasHall)(`the real hall${hasHall ? "" : ` (${missingData(hallPath)})`}`, () => {
  const openHall = (): { host: BoxOfficeHost; file: HallFile } => {
    const file = JSON.parse(readFileSync(hallPath, "utf8")) as HallFile;
    const host = new BoxOfficeHost();
    for (const command of chartCommands(planOf(file))) host.send(command);
    host.send("CreateShow", terms);
    return { host, file };
  };

  test("has all its seats and sections", () => {
    const { host, file } = openHall();
    const [chart] = host.send("Chart", { chartId: 1 });
    expect(chart).toMatchObject({ seatCount: 1_115, isSealed: true });
    const sections = chart.sections as { name: string; seatCount: number }[];
    const inFile = (name: string): number => file.seats.filter(({ section }) => section === name).length;
    expect(sections.map(({ name, seatCount }) => [name, seatCount])).toEqual(
      file.sections.map((name) => [name, inFile(name)]),
    );
  });

  test("sells out to parties of all sizes without selling a seat twice", () => {
    const { host } = openHall();
    const taken = new Set<number>();
    let rejected = 0;
    const sizes = [2, 4, 3, 2, 5, 1, 6, 2, 8];
    for (let party = 0; taken.size < 1_115; party++) {
      let size = sizes[party % sizes.length];
      let held = holdBest(host, size);
      while (held.message !== "HoldPlaced") {
        expect(["NotTogether", "SoldOut"]).toContain(held.message);
        rejected++;
        held = holdBest(host, --size);
      }
      const seats = seatsOf(held);
      for (const seat of seats) expect(taken.has(seat)).toBe(false);
      for (const seat of seats) taken.add(seat);
      if (party % 2 === 0) host.send("BuyHold", { holdId: held.holdId }, customer(2));
      host.now += 1;
    }
    console.log(`real hall: 1,115 seats taken, ${rejected} parties made smaller on the way`);
    expect(host.send("Show", { showId: 1 })[0]).toMatchObject({ freeCount: 0 });
    host.advanceTo(host.now + terms.holdDurationUs);
    const [{ freeCount, heldCount, soldCount }] = host.send("Show", { showId: 1 });
    expect(heldCount).toBe(0);
    expect((freeCount as number) + (soldCount as number)).toBe(1_115);
  });
});

/** Builds 200 sections of 12 rows of 25 seats around a stage: 60,000 seats. */
function arena(): HallPlan {
  const sections = Array.from({ length: 200 }, (_, section) => {
    const ring = Math.floor(section / 40);
    const along = section % 40;
    const side = Math.floor(along / 10);
    const rows = Array.from({ length: 12 }, (_, row) => {
      const seats = Array.from({ length: 25 }, (_, index) => {
        const across = ((along % 10) * 30 + index - 150) * 50;
        const away = 5_000 + (ring * 14 + row) * 80;
        const [x, y] = [
          [across, away],
          [away, across],
          [across, -away],
          [-away, across],
        ][side];
        return { label: String(index + 1), x, y, category: 1, attributes: 0, besidePrevious: index > 0 };
      });
      return { name: String(row + 1), seats };
    });
    return { name: `Block ${section + 1}`, rows };
  });
  return { chartId: 1, name: "Arena", focalX: 0, focalY: 4_000, sections };
}

/** Runs the service from bytes to encoded outputs, in a context without other work. */
class BareService {
  readonly ticketing: Ticketing;
  private readonly service;
  private readonly context = new FakeContext({
    roles: Role.Operator | Role.Trader,
    version: 0,
    principalId: 2,
  });

  constructor() {
    const ledger = new Ledger();
    ledger.createAsset({ code: "USD", decimals: 2 });
    for (const owner of [1, 2]) ledger.openAccount(owner);
    this.ticketing = new Ticketing(ledger);
    this.service = ticketingService(this.ticketing);
  }

  get held(): number {
    return this.context.scheduled.length;
  }

  get rejected(): number {
    return this.context.rejections.length;
  }

  apply(view: DataView, length: number): void {
    this.service.onCommand(view, 0, length, this.context);
  }

  send(bytes: Uint8Array): void {
    this.apply(new DataView(bytes.buffer, bytes.byteOffset, bytes.length), bytes.length);
  }

  timeOutAll(): void {
    const { holds } = this.ticketing.office;
    for (const { id } of holds.allPending()) {
      this.service.onTimer(decoders.HoldEnds.templateId, id, NO_VIEW, this.context);
    }
  }
}

function openArena(): BareService {
  const bare = new BareService();
  for (const command of chartCommands(arena())) bare.send(command);
  const buffer = new MessageBuffer();
  new encoders.CreateShow().claim(buffer).set(terms);
  bare.send(buffer.copy());
  expect(bare.ticketing.catalogue.shows.get(1)?.freeCount).toBe(60_000);
  return bare;
}

/** Returns the processor time of this process in seconds, which other processes do not affect. */
function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

describe("an arena of 60,000 seats", () => {
  test("handles far more than 3,000 holds of best seats a second, until it is sold out", () => {
    const bare = openArena();
    const buffer = new MessageBuffer();
    const wish = { showId: 1, accountId: 2, attributesAllowed: 0, together: Together.Section };
    const messages = [2, 4, 3, 2, 5, 1, 6, 2, 8].map((seatCount) => {
      new encoders.HoldBestAvailable().claim(buffer).set({ ...wish, seatCount });
      return new DataView(buffer.copy().buffer);
    });
    const figures: string[] = [];
    let decided = 0;
    let slowestPerSecond = Infinity;
    for (const until of [50, 90, 99, 100]) {
      const decidedBefore = decided;
      const startedAt = cpuSeconds();
      const show = bare.ticketing.catalogue.shows.get(1)!;
      for (let tries = 0; show.freeCount > 600 * (100 - until) && tries < 40_000; tries++, decided++) {
        const message = messages[decided % messages.length];
        bare.apply(message, message.byteLength);
      }
      const perSecond = Math.round((decided - decidedBefore) / (cpuSeconds() - startedAt));
      slowestPerSecond = Math.min(slowestPerSecond, perSecond);
      figures.push(`${perSecond} to ${until} %`);
    }
    console.log(
      `best available, decisions per CPU second: ${figures.join(", ")} sold; ${bare.held} held, ${bare.rejected} rejected`,
    );
    expect(bare.ticketing.violations()).toEqual([]);
    expect(slowestPerSecond).toBeGreaterThan(3_000);
    bare.timeOutAll();
    expect(bare.ticketing.catalogue.shows.get(1)?.freeCount).toBe(60_000);
    expect(bare.ticketing.violations()).toEqual([]);
  });

  test("handles far more than 3,000 picks a second", () => {
    const bare = openArena();
    const buffer = new MessageBuffer();
    const encoder = new encoders.HoldSeats();
    let seconds = 0;
    let picks = 0;
    for (let round = 0; round < 1; round++) {
      const messages: DataView[] = [];
      for (let first = 0; first < 60_000; first += 25) {
        for (const seat of [first, first + 4, first + 2, first, first + 8]) {
          encoder.claim(buffer).set({ showId: 1, accountId: 2, seats: [{ seat }, { seat: seat + 1 }] });
          messages.push(new DataView(buffer.copy().buffer));
        }
      }
      const startedAt = cpuSeconds();
      for (const message of messages) bare.apply(message, message.byteLength);
      seconds += cpuSeconds() - startedAt;
      picks += messages.length;
      expect(bare.ticketing.violations()).toEqual([]);
      bare.timeOutAll();
    }
    console.log(
      `picks, decisions per CPU second: ${Math.round(picks / seconds)}; ${bare.held} held, ${bare.rejected} rejected`,
    );
    expect(bare.held + bare.rejected).toBe(picks);
    expect(picks / seconds).toBeGreaterThan(3_000);
  });
});
