import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import * as messages from "@lockstep/domain/ticketing/ticketing-messages";
import type { Random } from "@lockstep/test-kit/drawing/random";
import { HOUSE_ACCOUNT, OPERATOR, ownerOf } from "@lockstep/test-kit/simulator/workloads/accounts-setup";
import type { WorkloadCommand } from "@lockstep/test-kit/simulator/workloads/workload";

/** Items that customers have received so far, for later commands. */
export interface Belongings {
  readonly accountId: number;
  readonly holdId: number;
  /** 0 until the hold is bought. */
  readonly ticketId: number;
}

/**
 * Show for all commands that the model of seat maps does not cover: there only the office's own invariants are checked.
 */
export const WILD_SHOW = 3;
const SEATS = 362;
const SERIES = 1;
const STANDING_SECTION = 5;

interface Drawn extends Belongings {
  readonly random: Random;
  /** Id of another account. */
  readonly otherId: number;
  readonly seats: readonly { readonly seat: number }[];
  readonly paymentId: number;
}

type Encoder = new () => { claim(buffer: MessageBuffer): { set(value: never): unknown } };
/** Draws a command with its fields, and decides whether the office sends it. */
type Draw = (drawn: Drawn) => readonly [encoder: Encoder, fields: object, isOffice?: boolean];

const showId = WILD_SHOW;
const { PaymentOutcome, SaleSwitch, SeatUse } = messages;

/** Commands whose seats the historian follows. */
const followed: readonly Draw[] = [
  ({ holdId, seats }) => [messages.encoders.ExchangeHold, { holdId, seats }],
  ({ holdId }) => [messages.encoders.BuyHolds, { holds: [{ holdId }] }],
  ({ holdId }) => [messages.encoders.SellHold, { holdId, others: [], guestName: "Ada" }, true],
  ({ holdId }) => [messages.encoders.RequestPayment, { holdId, others: [] }],
  ({ paymentId, random }) => {
    const outcome = random.pick([PaymentOutcome.Captured, PaymentOutcome.Captured, PaymentOutcome.Failed]);
    const reference = `charge ${random.below(3)}`;
    return [messages.encoders.ReportPayment, { paymentId, outcome, reference }, true];
  },
  ({ ticketId, random }) => [
    messages.encoders.ReturnTickets,
    { tickets: [{ ticketId }], keptAmount: random.below(50) },
    true,
  ],
  ({ ticketId, seats, random }) => [
    messages.encoders.ExchangeTickets,
    { showId: random.between(1, 2), tickets: [{ ticketId }], seats: seats.slice(0, 1) },
  ],
  ({ ticketId, otherId }) => [
    messages.encoders.TransferTickets,
    { toAccountId: otherId, tickets: [{ ticketId }] },
  ],
  ({ ticketId }) => [messages.encoders.CheckIn, { ticketId }, true],
  ({ ticketId }) => [messages.encoders.CheckOut, { ticketId }, true],
  ({ ticketId, random }) => [messages.encoders.OfferTicket, { ticketId, price: random.below(700) }],
  ({ ticketId, otherId, random }) => [
    messages.encoders.BuyOffer,
    { ticketId, accountId: otherId, price: random.below(700) },
  ],
];

const wild: readonly Draw[] = [
  ({ accountId, seats }) => [messages.encoders.HoldSeats, { showId, accountId, seats }],
  ({ accountId, random }) => [
    messages.encoders.JoinWaitingList,
    { showId, accountId, seatCount: random.between(1, 4), wheelchairCount: accountId % 2 },
  ],
  ({ accountId }) => [messages.encoders.LeaveWaitingList, { showId, accountId }],
  ({ accountId, random }) => [
    messages.encoders.HoldPlaces,
    { showId, accountId, sectionNumber: STANDING_SECTION, seatCount: random.between(1, 40) },
  ],
  ({ random }) => [
    messages.encoders.ChangeCapacity,
    { showId, sectionNumber: STANDING_SECTION, capacity: random.between(50, 200) },
    true,
  ],
  ({ seats, random }) => [
    messages.encoders.AssignSeats,
    { showId, seatUse: random.pick(Object.values(SeatUse)), allocation: 1, seats },
    true,
  ],
  ({ random }) => [
    messages.encoders.ChangeSale,
    { showId, sale: random.pick([SaleSwitch.Open, SaleSwitch.Open, SaleSwitch.Pause, SaleSwitch.Close]) },
    true,
  ],
  ({ random }) => {
    const prices = [1, 2, 3, 4].flatMap((category) => [
      { category, price: random.below(900) },
      { category, price: 0, isStaffOnly: random.chance(0.7) },
    ]);
    return [
      messages.encoders.ChangePrices,
      { showId, prices, feeAmount: random.below(9), feePpm: 10_000 },
      true,
    ];
  },
  ({ random }) => [
    messages.encoders.ChangeShow,
    { showId, name: "", payLaterUs: random.below(9_000_000), accountSeatsMax: random.between(4, 60) },
    true,
  ],
  ({ holdId }) => [messages.encoders.ReserveHold, { holdId }],
  ({ holdId, random }) => [
    messages.encoders.ChoosePriceTypes,
    { holdId, guests: [{ priceType: 2 }] },
    random.chance(0.5),
  ],
  ({ holdId, random }) => [messages.encoders.WaiveFee, { holdId, isWaived: random.chance(0.8) }, true],
  ({ holdId, random }) => [messages.encoders.ApplyVoucher, { holdId, code: `code ${random.below(4)}` }, true],
  ({ random }) => [
    messages.encoders.CreateVoucher,
    {
      showId,
      code: `code ${random.below(4)}`,
      usesMax: 3,
      seatsMax: 2,
      isPresale: true,
      discountPpm: 150_000,
      allocation: 1,
    },
    true,
  ],
  ({ accountId, random }) => [
    messages.encoders.UseVoucher,
    { showId, accountId, code: `code ${random.below(4)}` },
  ],
  () => [
    messages.encoders.StoreSeries,
    { seriesId: SERIES, name: "Series", discountPpm: 90_000, shows: [{ showId }] },
    true,
  ],
  ({ accountId, seats }) => [
    messages.encoders.HoldSeries,
    { seriesId: SERIES, accountId, seats, seatNames: "" },
  ],
  () => [messages.encoders.SettleShow, { showId }, true],
];

/** Commands of the ticket office that are new in version 2; they are refused before its activation. */
export class OfficeCommands {
  private readonly buffer = new MessageBuffer();
  private readonly belongings: Belongings[] = [];
  private lastPaymentId = 0;

  draw(random: Random, accountId: number, otherId: number): WorkloadCommand {
    const nothing = { accountId, holdId: 1, ticketId: 1 };
    const own = this.belongings.length === 0 ? nothing : random.pick(this.belongings);
    const isWild = random.chance(0.4);
    const first = random.below(SEATS - 4);
    const [encoder, fields, isOffice = false] = random.pick(isWild ? wild : followed)({
      ...own,
      otherId,
      random,
      seats: Array.from({ length: random.between(1, 4) }, (_, at) => ({ seat: first + at })),
      paymentId: Math.max(1, this.lastPaymentId - random.below(5)),
    });
    new encoder().claim(this.buffer).set(fields as never);
    return { caller: isOffice ? OPERATOR : ownerOf(own.accountId), message: this.buffer.copy() };
  }

  /** @param rememberedMax greatest number of remembered items, the latest ones */
  note(answer: messages.TicketingReply, rememberedMax: number): void {
    if (answer.template === "PaymentRequested") this.lastPaymentId = answer.paymentId;
    if (answer.template === "HoldPlaced" && answer.accountId !== HOUSE_ACCOUNT) {
      this.belongings.push({ accountId: answer.accountId, holdId: answer.holdId, ticketId: 1 });
    }
    if (answer.template === "HoldBought") {
      const { holdId, firstTicketId: ticketId } = answer;
      const at = this.belongings.findIndex((one) => one.holdId === holdId);
      if (at >= 0) this.belongings[at] = { ...this.belongings[at]!, ticketId };
    }
    if (this.belongings.length > rememberedMax) this.belongings.shift();
  }
}
