import { MessageBuffer } from "../../contract/message-buffer.ts";
import { BUSY_SHOW_ID, DEMO_CHART_ID, DEMO_SHOW_IDS } from "./demo-shows.ts";
import { type HallPlan, type RowPlan, type SeatPlan, chartCommands } from "./hall-plan.ts";
import { encoders, SeatAttributes } from "../ticketing-messages.ts";

/** The shows need no later field, and a cluster refuses messages of a version that it has not activated. */
const showVersion = 7;

/** Width of a seat in centimetres, the unit of the plan. */
const seatWidth = 55;
const rowDepth = 90;
const aisleWidth = 120;

const dayUs = 86_400_000_000;

const rowNames = "ABCDEFGHJKLMNPQRSTUVWXYZ"; // Without I and O, which look like 1 and 0.

/**
 * Plan of a small theatre for demos, with 362 seats and 120 standing places. The stage is at the origin, and
 * the auditorium is above it. The twelve rows of the stalls widen from 14 to 25 seats around an aisle in the
 * middle; the first row begins with wheelchair places. The balcony has four straight rows with restricted
 * views at their ends. Two boxes are beside the stage.
 */
export function demoHallPlan(chartId: number = DEMO_CHART_ID): HallPlan {
  return {
    chartId,
    name: "Main Hall",
    focalX: 0,
    focalY: 0,
    sections: [
      { name: "Stalls", rows: Array.from({ length: 12 }, (_, row) => stallsRow(row)) },
      { name: "Balcony", rows: Array.from({ length: 4 }, (_, row) => balconyRow(row)) },
      { name: "Box left", rows: [boxRow("BL", -900)] },
      { name: "Box right", rows: [boxRow("BR", 900)] },
      { name: "Standing", category: 4, capacity: 120 },
    ],
  };
}

/** Encodes the commands that build the hall and announce its shows, in order. */
export function demoHall(options: {
  readonly assetId: number;
  readonly payeeAccountId: number;
  /**
   * Cluster time at which the sale of the last show begins, in microseconds. The other sales begin at once.
   */
  readonly onSaleAt: number;
  /**
   * Cluster time at which the first show begins. The others follow on the next evenings. Absent for shows
   * without a date, as before version 2.
   */
  readonly startsAt?: number;
}): Uint8Array[] {
  const buffer = new MessageBuffer();
  const { assetId, payeeAccountId, startsAt } = options;
  const prices = [6_500, 4_500, 8_000, 2_000].map((price, index) => ({ category: index + 1, price }));
  const terms = {
    chartId: DEMO_CHART_ID,
    assetId,
    payeeAccountId,
    extensionUs: 120_000_000,
    accountSeatsMax: 8,
    prices,
  };
  const shows = [
    {
      showId: DEMO_SHOW_IDS[0]!,
      name: "A Midsummer Night's Dream",
      onSaleAt: 0,
      holdDurationUs: 300_000_000,
    },
    {
      showId: BUSY_SHOW_ID,
      name: "Twelfth Night",
      onSaleAt: 0,
      holdDurationUs: 300_000_000,
      accountSeatsMax: 400, // Two accounts buy the seats of all guests.
      limitsByAccount: true,
    },
    {
      showId: DEMO_SHOW_IDS[2]!,
      name: "The Tempest",
      onSaleAt: options.onSaleAt,
      holdDurationUs: 120_000_000,
    },
  ];
  const announced = shows.map((show, day) => {
    const announcement = new encoders.CreateShow();
    if (startsAt === undefined) announcement.claim(buffer, 1).set({ ...terms, ...show });
    else announcement.claim(buffer, showVersion).set({ ...terms, ...show, startsAt: startsAt + day * dayUs });
    return buffer.copy();
  });
  return [...chartCommands(demoHallPlan()), ...announced];
}

function stallsRow(row: number): RowPlan {
  const seatCount = 14 + row;
  const left = seatCount >> 1;
  const seats = Array.from({ length: seatCount }, (_, index): SeatPlan => {
    const fromAisle = index < left ? index - left : index - left + 1;
    const x = Math.sign(fromAisle) * (aisleWidth / 2) + fromAisle * seatWidth;
    let attributes = 0;
    if (row === 0 && index < 2) attributes = SeatAttributes.Accessible;
    else if (row === 0 && index < 4) attributes = SeatAttributes.Companion;
    else if (row === 5 && (index === left || index === left + 1)) attributes = SeatAttributes.House;
    const label = String(index + 1);
    return {
      label,
      x,
      y: 400 + row * rowDepth,
      category: row < 8 ? 1 : 2,
      attributes,
      besidePrevious: index !== left,
    };
  });
  return { name: rowNames[row], seats: withoutFirstBeside(seats) };
}

function balconyRow(row: number): RowPlan {
  const seatCount = 28;
  const seats = Array.from({ length: seatCount }, (_, index): SeatPlan => {
    const isEnd = index < 2 || index >= seatCount - 2;
    return {
      label: String(index + 1),
      x: (index * 2 - seatCount + 1) * (seatWidth / 2),
      y: 1_700 + row * rowDepth,
      category: 2,
      attributes: isEnd ? SeatAttributes.RestrictedView : 0,
      besidePrevious: true,
    };
  });
  const whole = seats.map((seat) => ({ ...seat, x: Math.floor(seat.x) })); // Half a centimetre makes no difference.
  return { name: `B${rowNames[row]}`, seats: withoutFirstBeside(whole) };
}

function boxRow(name: string, x: number): RowPlan {
  const seats = Array.from({ length: 8 }, (_, index): SeatPlan => {
    const y = 200 + index * seatWidth;
    return { label: String(index + 1), x, y, category: 3, attributes: 0, besidePrevious: true };
  });
  return { name, seats: withoutFirstBeside(seats) };
}

function withoutFirstBeside(seats: SeatPlan[]): SeatPlan[] {
  return seats.map((seat, index) => (index === 0 ? { ...seat, besidePrevious: false } : seat));
}
