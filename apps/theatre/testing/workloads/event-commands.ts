import {
  PaymentOutcome,
  QuestionKind,
  type TicketingReply,
} from "@lockstep/domain/ticketing/ticketing-messages";
import type { Random } from "@lockstep/test-kit/drawing/random";

/** A command by name. Without an account, the office sends it. */
export type EventCommand = readonly [name: string, fields: object, accountId?: number];

/** Shows without a hall. The second repeats the first, so that tickets can move between them. */
export const EVENTS = [41, 42] as const;
const [SATURDAY, SUNDAY, EARLY, SMALL, LARGE, MORNING, EVENING] = [1, 2, 3, 4, 5, 6, 7];
const [EARLY_BIRD, PASS, DAY, SHIRT, WORKSHOP, LUNCH] = [9, 10, 11, 12, 13, 14];
const CAPACITIES = [14, 12, 4, 3, 5, 2, 4];
const REMEMBERED_MAX = 12;

const sections = (...numbers: number[]): object[] => numbers.map((sectionNumber) => ({ sectionNumber }));
const needing = (...numbers: number[]): object[] => numbers.map((productNumber) => ({ productNumber }));
const plain = {
  isStaffOnly: false,
  isRequired: false,
  isWithdrawn: false,
  quotas: [],
  options: [],
  needs: [],
  questions: [],
  description: "",
};
const questions = [
  { questionNumber: 1, kind: QuestionKind.Name, isRequired: false, label: "Name", choices: "" },
];

const PRODUCTS: readonly object[] = [
  { name: "Early bird", price: 701, quotas: sections(SATURDAY, SUNDAY, EARLY), questions },
  { name: "Pass", price: 903, quotas: sections(SATURDAY, SUNDAY), afterProductNumber: EARLY_BIRD, questions },
  { name: "Day", price: 505, options: sections(SATURDAY, SUNDAY), countMax: 4 },
  {
    name: "Shirt",
    price: 207,
    taxPpm: 190_000,
    options: sections(SMALL, LARGE),
    needs: needing(EARLY_BIRD, PASS, DAY),
  },
  {
    name: "Workshop",
    price: 0,
    options: sections(MORNING, EVENING),
    needs: needing(EARLY_BIRD, PASS),
    countMax: 1,
  },
  {
    name: "Lunch",
    price: 109,
    taxPpm: 55_000,
    quotas: sections(LARGE),
    needs: needing(PASS),
    isRequired: true,
  },
].map((terms) => ({ ...plain, ...terms }));

interface Owned {
  readonly accountId: number;
  readonly holdId: number;
  /** The parent line of each line, from 1; 0 for none. */
  readonly parents: readonly number[];
  /** 0 until it is bought. */
  readonly firstTicketId: number;
}

/** Buyers and organisers of a conference whose products share a few small quotas. */
export class EventCommands {
  private readonly owned: Owned[] = [];
  private lastPaymentId = 0;
  private offeredId = 0;

  /** @param terms those of `CreateShow` that the caller chooses, such as the payee */
  static setup(terms: object): EventCommand[] {
    return EVENTS.flatMap((showId): EventCommand[] => [
      [
        "CreateShow",
        {
          ...terms,
          showId,
          chartId: 0,
          prices: [],
          name: "Conference",
          taxPpm: 70_000,
          feeAmount: 11,
          accountSeatsMax: 8,
        },
      ],
      ...CAPACITIES.map((capacity, nth): EventCommand => [
        "SetQuota",
        { showId, capacity, name: `Quota ${nth + 1}` },
      ]),
      ...PRODUCTS.map((product): EventCommand => ["SetProduct", { ...product, showId }]),
      [
        "CreateVoucher",
        { showId, code: "THIRD", usesMax: 99, seatsMax: 2, isPresale: false, discountPpm: 333_333 },
      ],
    ]);
  }

  draw(random: Random, accountId: number, otherId: number): EventCommand {
    const showId = random.pick([EVENTS[0], ...EVENTS]);
    if (this.owned.length === 0 || random.chance(0.2)) {
      return ["HoldProducts", { showId, accountId, lines: drawLines(random) }, accountId];
    }
    if (this.offeredId !== 0 && random.chance(0.1)) {
      return ["BuyOffer", { ticketId: this.offeredId, accountId, price: 100 }, accountId];
    }
    const own = random.pick(this.owned);
    if (random.chance(0.15)) return drawSetting(random, showId, accountId);
    return own.firstTicketId === 0
      ? this.drawForHold(random, own)
      : drawForTickets(random, own, showId, otherId);
  }

  note(answer: TicketingReply): void {
    if (answer.template === "PaymentRequested" || answer.template === "InvoiceDetails") {
      this.lastPaymentId = answer.paymentId;
    }
    if (answer.template === "TicketOffered") this.offeredId = answer.ticketId;
    if (answer.template === "TicketsExchanged" || answer.template === "TicketsMoved") {
      this.lastPaymentId = answer.paymentId ?? this.lastPaymentId;
    }
    if (answer.template !== "HoldPlaced" && answer.template !== "HoldBought") return;
    const at = this.owned.findIndex(({ holdId }) => holdId === answer.holdId);
    if (answer.template === "HoldBought") {
      if (at >= 0) this.owned[at] = { ...this.owned[at]!, firstTicketId: answer.firstTicketId };
    } else if (answer.lines?.length) {
      const parents = answer.lines.map(({ parentLineNumber = 0 }) => parentLineNumber);
      this.owned[at < 0 ? this.owned.length : at] = {
        accountId: answer.accountId,
        holdId: answer.holdId,
        parents,
        firstTicketId: 0,
      };
      if (this.owned.length > REMEMBERED_MAX) this.owned.shift();
    }
  }

  private drawForHold(random: Random, { accountId, holdId }: Owned): EventCommand {
    const outcome = random.pick([PaymentOutcome.Captured, PaymentOutcome.Captured, PaymentOutcome.Failed]);
    return random.pick<EventCommand>([
      ["BuyHold", { holdId }, accountId],
      ["SellHold", { holdId, others: [], guestName: "Ada" }],
      ["ReleaseHold", { holdId }, accountId],
      ["ChangeProducts", { holdId, lines: drawLines(random) }, accountId],
      ["SetAnswers", { holdId, lineNumber: random.between(1, 2), answers: drawAnswers(random) }, accountId],
      ["RequestPayment", { holdId, others: [] }, accountId],
      [
        "ReportPayment",
        { paymentId: Math.max(1, this.lastPaymentId - random.below(2)), outcome, reference: "charge" },
      ],
    ]);
  }
}

function drawLines(random: Random): object[] {
  return Array.from({ length: random.between(1, 2) }, () => {
    const productNumber = random.pick([EARLY_BIRD, PASS, DAY]);
    const addOns = [SHIRT, WORKSHOP].filter(() => random.chance(0.3)).map((each) => withOption(random, each));
    return { ...withOption(random, productNumber), ticketCount: random.between(1, 2), addOns };
  });
}

function withOption(random: Random, productNumber: number): object {
  const options = { [DAY]: [SATURDAY, SUNDAY], [SHIRT]: [SMALL, LARGE], [WORKSHOP]: [MORNING, EVENING] }[
    productNumber
  ];
  return { productNumber, sectionNumber: options && random.pick(options) };
}

function drawAnswers(random: Random): object[] {
  return [{ questionNumber: 1, text: random.pick(["Ann Lee", ""]) }];
}

function drawSetting(random: Random, showId: number, accountId: number): EventCommand {
  const nth = random.below(PRODUCTS.length);
  const changes = random.pick([
    {},
    { price: random.below(900) },
    { quotas: sections(EARLY) },
    { isRequired: false },
    { needs: [] },
  ]);
  return random.pick<EventCommand>([
    [
      "SetQuota",
      {
        showId,
        sectionNumber: random.between(1, CAPACITIES.length),
        capacity: random.below(20),
        name: "Quota",
      },
    ],
    ["SetProduct", { ...PRODUCTS[nth], ...changes, showId, productNumber: EARLY_BIRD + nth }],
    [
      "CorrectTax",
      {
        showId,
        taxPpm: random.pick([0, 70_000, 190_000]),
        productNumber: random.pick([undefined, SHIRT, LUNCH]),
      },
    ],
    ["UseVoucher", { showId, accountId, code: "THIRD" }, accountId],
    [
      "JoinWaitingList",
      { showId, accountId, seatCount: 1, ...withOption(random, random.pick([EARLY_BIRD, PASS, DAY])) },
      accountId,
    ],
  ]);
}

function drawForTickets(
  random: Random,
  { accountId, parents, firstTicketId }: Owned,
  showId: number,
  otherId: number,
): EventCommand {
  const nth = random.below(parents.length);
  const ticketId = firstTicketId + nth;
  const withAddOns = random.chance(0.7);
  const tickets = [...parents.keys()]
    .filter((each) => each === nth || (withAddOns && parents[each] === nth + 1))
    .map((each) => ({ ticketId: firstTicketId + each }));
  const wanted = withOption(
    random,
    random.pick(parents[nth] === 0 ? [EARLY_BIRD, PASS, DAY] : [SHIRT, WORKSHOP]),
  );
  return random.pick<EventCommand>([
    ["ReturnTickets", { tickets, keptAmount: random.below(50) }],
    ["VoidSale", { tickets }],
    ["TransferTickets", { toAccountId: otherId, tickets }, accountId],
    ["ExchangeTickets", { showId, tickets: [{ ticketId }], seats: [], ...wanted }, accountId],
    ["ExchangeTickets", { showId, tickets: [{ ticketId }], seats: [], ...wanted }],
    ["SetAnswers", { ticketId, answers: drawAnswers(random) }, accountId],
    [random.pick(["CheckIn", "CheckOut", "CheckOut"]), { ticketId }],
    ["OfferTicket", { ticketId, price: 100 }, accountId],
  ]);
}
