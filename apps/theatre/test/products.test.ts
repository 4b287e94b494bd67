import { PaymentStatus, ProductStatus, QuestionKind } from "@lockstep/domain/ticketing/ticketing-messages";
import { describe, expect, test } from "vitest";
import {
  atConference,
  DAY,
  EARLY,
  EARLY_BIRD,
  HOUR_US,
  LARGE,
  line,
  nameQuestion,
  needing,
  PASS,
  SATURDAY,
  sections,
  shirt,
  SHIRT,
  showId,
  SMALL,
  SUNDAY,
  workshop,
  WORKSHOP,
} from "./conference.ts";
import {
  ann,
  ben,
  captured,
  cat,
  FLOOR,
  inTheatre,
  operator,
  seatsOf,
  ticketsOf,
} from "./extended-office.ts";

const day = (sectionNumber: number, ticketCount: number = 1): object => ({
  ...line(DAY, ticketCount),
  sectionNumber,
});

describe("holding products", () => {
  test("each line takes a place from each of its quotas, and gives it back", () =>
    atConference((conference, { after }) => {
      conference.hold(ann, line(EARLY_BIRD, 2, shirt), day(SUNDAY)).expect("HoldPlaced", {
        amount: 2 * 70_00 + 60_00 + 2 * 11_90,
        lines: [
          { productName: "Early bird student" },
          { productName: "Early bird student" },
          { productName: "Day ticket, Sunday" },
          { productName: "T-shirt, S", parentLineNumber: 1 },
          { productName: "T-shirt, S", parentLineNumber: 2 },
        ],
      });
      expect(conference.free).toEqual([4, 3, 0, 0, 2, 2]);
      after("10m");
      expect(conference.free).toEqual([6, 6, 2, 2, 2, 2]);
    }));

  test("one full quota rejects all lines, also for staff", () =>
    atConference((conference) => {
      conference.hold(ben, day(SUNDAY, 5));
      conference.hold(ann, day(SATURDAY), line(PASS), day(SUNDAY)).expectRejection("ProductSoldOut", PASS);
      conference.hold(operator, line(PASS, 2)).expectRejection("ProductSoldOut", PASS);
      expect(conference.free).toEqual([6, 1, 2, 2, 2, 2]);
    }));

  test.each([
    ["an add-on alone", [{ ...line(SHIRT), sectionNumber: SMALL }], "AddOnAlone"],
    ["an add-on of another product", [{ ...line(DAY, 1, workshop), sectionNumber: SUNDAY }], "AddOnAlone"],
    ["two workshops for one pass", [line(PASS, 1, workshop, workshop)], "TooManyOfProduct"],
    ["no option", [line(DAY)], "OptionNeeded"],
    ["another product's option", [day(SMALL)], "OptionNeeded"],
    ["a price type", [line(1)], "UnknownProduct"],
    ["nothing", [line(PASS, 0)], "CountOutOfRange"],
    ["more than a hold has room for", [line(PASS, 60_000)], "CountOutOfRange"],
    ["more than the customer's limit", [day(SATURDAY, 4), day(SUNDAY, 3)], "AccountLimit"],
  ])("%s is rejected", (_, lines, rejection) =>
    atConference((conference) => void conference.hold(ann, ...lines).expectRejection(rejection)),
  );

  test("add-ons do not count against the customer's limit", () =>
    atConference(
      (conference) =>
        void conference
          .hold(ann, line(PASS, 4), line(PASS, 2, shirt, workshop))
          .expect("HoldPlaced", { seatCount: 10 }),
    ));

  test("a product goes on sale when another has sold out, also within one hold", () =>
    atConference((conference) => {
      conference.change(PASS, { afterProductNumber: EARLY_BIRD });
      conference.hold(ann, line(EARLY_BIRD), line(PASS)).expectRejection("ProductNotOnSale", PASS);
      conference.hold(ann, line(EARLY_BIRD, 2), line(PASS)).expect("HoldPlaced");
      conference.hold(ben, line(PASS)).expect("HoldPlaced");
    }));

  test("a changed hold keeps the products and prices that it has, after their sale has ended", () =>
    atConference((conference, { now, after, when }) => {
      conference.hold(ann, line(EARLY_BIRD));
      conference.change(EARLY_BIRD, { price: 80_00, saleEndsAt: now + 60_000_000 });
      after("1m");
      when(ann, "ChangeProducts", { holdId: 1, lines: [line(EARLY_BIRD, 2)] }).expectRejection(
        "ProductNotOnSale",
      );
      when(ann, "ChangeProducts", { holdId: 1, lines: [line(EARLY_BIRD, 1, shirt)] }).expect("HoldPlaced", {
        amount: 81_90,
      });
      when(ann, "ExchangeHold", { holdId: 1, seatCount: 3 }).expectRejection("OtherKindOfHold");
      expect(conference.free).toEqual([5, 5, 1, 1, 2, 2]);
    }));

  test("bounds hold for the whole order", () =>
    atConference((conference, { when }) => {
      conference.change(PASS, { countMin: 2, countMax: 3 });
      conference.hold(ann, line(PASS)).expectRejection("TooFewOfProduct", PASS);
      conference.hold(ann, line(PASS, 2));
      conference.hold(ann, line(PASS, 2));
      when(ann, "BuyHolds", { holds: [{ holdId: 1 }, { holdId: 2 }] }).expectRejection(
        "TooManyOfProduct",
        PASS,
      );
    }));

  test("a voucher unlocks the products of its allocation, and discounts only those", () =>
    atConference((conference, { given }) => {
      conference.change(PASS, { allocation: 3 });
      conference.hold(ann, line(PASS)).expectRejection("ProductNeedsCode", PASS);
      given(operator, "CreateVoucher", {
        showId,
        code: "SPEAKER",
        usesMax: 1,
        seatsMax: 1,
        isPresale: false,
        discountPpm: 1_000_000,
        allocation: 3,
      });
      given(ann, "UseVoucher", { showId, accountId: 2, code: "speaker" });
      conference
        .hold(ann, day(SUNDAY), line(PASS, 2))
        .expect("HoldPlaced", { lines: [{ price: 60_00 }, { price: 0 }, { price: 107_00 }] });
    }));

  test("a required add-on comes by itself, and is returned only with its ticket", () =>
    atConference((conference, { when }) => {
      conference.change(WORKSHOP, { isRequired: true });
      conference.buy(line(PASS)).expect("HoldBought", { ticketCount: 2 });
      when(operator, "ReturnTickets", { tickets: ticketsOf(2) }).expectRejection("AddOnParted", 1);
    }));

  test("a late payment gets its lines again, unless one of their quotas is full", () =>
    atConference((conference, { given, after, when }) => {
      for (const holdId of [1, 2]) {
        conference.hold(cat, line(PASS, 1, shirt));
        given(cat, "RequestPayment", { holdId });
      }
      after("10m");
      conference.hold(ann, { ...day(SUNDAY), addOns: [shirt] });
      when(operator, "ReportPayment", captured).expect("PaymentSettled", { status: PaymentStatus.Bought });
      when(operator, "ReportPayment", { ...captured, paymentId: 2 }).expect("PaymentSettled", {
        status: PaymentStatus.Refunded,
      });
    }));

  test("the waiting list gets a product when all its quotas have room", () =>
    atConference((conference, { given, when }) => {
      conference.hold(ann, day(SATURDAY, 6));
      conference.hold(ben, day(SUNDAY, 6));
      given(cat, "JoinWaitingList", { showId, accountId: 4, seatCount: 2, productNumber: PASS });
      when(ann, "ReleaseHold", { holdId: 1 }).expectNo("SeatsOffered");
      when(ben, "ReleaseHold", { holdId: 2 }).expect("SeatsOffered", { accountId: 4 });
    }));

  test("a product that takes from an area of the hall shares it with the hall's own places", () =>
    inTheatre([], ({ given, when }) => {
      given(operator, "SetProduct", {
        showId: 7,
        name: "Early bird",
        price: 2_00,
        quotas: sections(FLOOR),
        isStaffOnly: false,
        isRequired: false,
        isWithdrawn: false,
      });
      when(ann, "HoldProducts", { showId: 7, accountId: 2, lines: [line(9, 4)] }).expect("HoldPlaced", {
        amount: 4 * 2_20,
      });
      when(ben, "HoldPlaces", {
        showId: 7,
        accountId: 3,
        sectionNumber: FLOOR,
        seatCount: 3,
      }).expectRejection("SoldOut", 2);
    }));
});

test("an extra beside seats is neither the show's lowest price nor a free place, and admits nobody", () =>
  inTheatre([], ({ given, when, ask }) => {
    const availability = (): unknown => ask(ann, "Availability", { shows: [{ showId: 7 }] }).reply;
    const before = availability();
    given(operator, "SetQuota", { showId: 7, name: "Car park", capacity: 500 });
    const flags = { isStaffOnly: false, isRequired: false, isWithdrawn: false };
    given(operator, "SetProduct", {
      ...flags,
      showId: 7,
      name: "Parking",
      price: 1_00,
      quotas: sections(FLOOR + 1),
    });
    expect(availability()).toEqual(before);
    given(ann, "HoldProducts", { showId: 7, accountId: 2, lines: [line(9)] });
    given(ann, "BuyHold", { holdId: 1 });
    when(operator, "CheckIn", { ticketId: 1 }).expectRejection("WrongEntrance");
  }));

test("the lists of tickets have a product's name beside its guest's", () =>
  atConference((conference, { given, answer }) => {
    conference.hold(ann, day(SUNDAY));
    given(ann, "BuyHold", { holdId: 1 });
    const tickets = [{ productName: "Day ticket, Sunday" }];
    expect(answer(operator, "SoldTickets", { showId })).toMatchObject({ tickets });
    expect(answer(ann, "AccountTickets", { accountId: 2 })).toMatchObject({ tickets });
  }));

describe("setting up", () => {
  const choice = { ...nameQuestion, kind: QuestionKind.Choice, label: "Diet", choices: "Vegan\n\nVegan " };

  test.each([
    ["no quota", PASS, { quotas: [] }, "ProductWithoutQuota"],
    ["an unknown quota", PASS, { quotas: sections(7) }, "UnknownSection"],
    ["a quota twice", PASS, { options: sections(SUNDAY) }, "QuotaRepeated"],
    ["add-ons that need each other", PASS, { needs: needing(SHIRT) }, "NestedAddOn"],
    ["an add-on with add-ons", PASS, { needs: needing(DAY) }, "NestedAddOn"],
    ["a wait for itself", PASS, { afterProductNumber: PASS }, "ProductsWaitInCircle"],
    ["no price", PASS, { price: undefined }, "ProductIncomplete"],
    ["a blank name", PASS, { name: " " }, "ProductIncomplete"],
    ["bounds in the wrong order", PASS, { countMin: 5, countMax: 4 }, "CountOutOfRange"],
    ["a time in milliseconds", PASS, { saleEndsAt: 1_800_000_000_000 }, "TimeOutOfRange"],
    ["a choice of one", PASS, { questions: [choice] }, "QuestionUnclear"],
    ["an unknown number", 30, { name: "Pass" }, "UnknownProduct"],
  ])("a product with %s is rejected, and nothing changes", (_, productNumber, changes, rejection) =>
    atConference((conference, { ask }) => {
      const before = ask(ann, "Products", { showId }).reply;
      conference.change(productNumber, changes).expectRejection(rejection);
      expect(ask(ann, "Products", { showId }).reply).toEqual(before);
    }),
  );

  test("only the show's organiser sets it up", () =>
    atConference((conference, { when }) => {
      conference
        .add({ name: "Free pass", price: 0, quotas: sections(SUNDAY) }, ann)
        .expectRejection("Forbidden");
      when(ann, "SetQuota", { showId, capacity: 1, name: "Mine" }).expectRejection("Forbidden");
    }));

  test("what holds and tickets depend on stays", () =>
    atConference((conference, { when }) => {
      conference.hold(ann, line(EARLY_BIRD, 2));
      conference.change(EARLY_BIRD, { quotas: sections(SATURDAY) }).expectRejection("ProductInUse");
      conference.change(EARLY_BIRD, { taxPpm: 0 }).expectRejection("ProductInUse");
      conference.change(PASS, { quotas: sections(SATURDAY) }).expect("ProductStored");
      when(operator, "SetQuota", {
        showId,
        sectionNumber: EARLY,
        capacity: 1,
        name: "Early",
      }).expectRejection("SeatsInUse", 2);
    }));

  test("another date, and a moved show, take along quotas, products and their times", () =>
    atConference(({ startsAt }, { given, ask }) => {
      const later = startsAt + 168 * HOUR_US;
      given(operator, "RepeatShow", { showId, dates: [{ showId: 21, startsAt: later }] });
      given(operator, "ChangeShow", { showId, startsAt: later });
      const [moved, repeated] = [showId, 21].map((each) => ({
        ...ask(ann, "Products", { showId: each }).reply,
        showId: 0,
      }));
      expect(repeated).toEqual(moved);
      ask(ann, "Show", { showId: 21 }).expect("ShowDetails", { endsAt: later + 34 * HOUR_US, freeCount: 12 });
    }));

  test("a pass is sold until its last day closes, and an option until it closes", () =>
    atConference((conference, { after, ask }) => {
      after("111h");
      conference.hold(ann, day(SATURDAY)).expectRejection("ProductNotOnSale");
      conference.hold(ann, line(PASS), day(SUNDAY)).expect("HoldPlaced");
      after("24h");
      const { products } = ask(ann, "Products", { showId }).reply as unknown as {
        products: { status: number }[];
      };
      expect(products.slice(0, 3).map(({ status }) => status)).toEqual(Array(3).fill(ProductStatus.Ended));
    }));

  test("a price type is a product on seats, with a long name, a tax rate and a sale period of its own", () =>
    inTheatre([], ({ given, when, ask, after, now }) => {
      const prices = [1, 2, 3].flatMap((category) => [
        { category, price: 10_00 },
        { category, price: 11_90, name: "Early bird student" },
      ]);
      given(operator, "ChangePrices", { showId: 7, feePpm: 0, prices });
      const terms = {
        showId: 7,
        productNumber: 2,
        isStaffOnly: false,
        isRequired: false,
        isWithdrawn: false,
      };
      when(operator, "SetProduct", { ...terms, quotas: sections(FLOOR) }).expectRejection("NotForPriceType");
      given(operator, "SetProduct", { ...terms, taxPpm: 190_000, saleEndsAt: now + HOUR_US });
      ask(ann, "Products", { showId: 7 }).expect("ProductList", {
        products: [{ name: "" }, { name: "Early bird student" }],
      });

      given(ann, "HoldSeats", { showId: 7, accountId: 2, seats: seatsOf(0, 1) });
      given(ann, "ChoosePriceTypes", { holdId: 1, guests: [{ priceType: 2 }] });
      expect(when(ann, "BuyHold", { holdId: 1 }).all("ReceiptIssued")).toMatchObject([
        { taxPpm: 190_000, taxAmount: 1_90 },
        { taxPpm: 70_000, taxAmount: 65 },
      ]);
      when(operator, "CheckIn", { ticketId: 1 }).expect("TicketScanned", {
        priceName: "Early bird stude",
        productName: "Early bird student",
      });
      after("1h");
      given(ben, "HoldSeats", { showId: 7, accountId: 3, seats: seatsOf(2, 3) });
      when(ben, "ChoosePriceTypes", { holdId: 2, guests: [{ priceType: 2 }] }).expectRejection(
        "ProductNotOnSale",
      );
    }));
});

describe("after the sale", () => {
  test("an invoice and a reservation follow the date of the chosen option", () =>
    atConference((conference, { when, after }) => {
      const [sundayAt, payBy] = [conference.startsAt + 24 * HOUR_US, conference.startsAt + 500 * HOUR_US];
      conference.hold(cat, { ...day(SUNDAY), addOns: [shirt] });
      when(operator, "WriteInvoice", { holdId: 1, payBy, recipient: "Acme" }).expect("DocumentIssued", {
        payBy: sundayAt,
        lines: [{ productName: "Day ticket, Sunday", startsAt: sundayAt }, { startsAt: conference.startsAt }],
      });
      after("125h");
      conference.hold(cat, day(SUNDAY));
      when(operator, "ReserveHold", { holdId: 2, payBy }).expect("HoldExtended", {
        deadline: sundayAt + 10 * HOUR_US,
      });
    }));

  test("an invoice and its credit note have a line for each product, at its tax rate", () =>
    atConference((conference, { when, given, ask, now }) => {
      conference.hold(cat, line(PASS, 2, shirt));
      const [passes, shirts] = [
        { productName: "Pass", taxPpm: 70_000 },
        { productName: "T-shirt, S", taxPpm: 190_000 },
      ];
      when(operator, "WriteInvoice", { holdId: 1, payBy: now + HOUR_US, recipient: "Acme" }).expect(
        "InvoiceDetails",
        {
          holds: [
            { ...passes, placeCount: 2, amount: 214_00, taxAmount: 14_00 },
            { ...shirts, placeCount: 2, amount: 23_80, taxAmount: 3_80 },
          ],
        },
      );
      given(operator, "ReportPayment", captured);
      given(operator, "ReturnTickets", { tickets: ticketsOf(2, 4) });
      ask(operator, "CreditNotes", { paymentId: 1 }).expect("CreditNoteList", {
        lines: [
          { ...passes, noteNumber: 1, amount: 107_00, taxAmount: 7_00 },
          { ...shirts, noteNumber: 1, amount: 11_90, taxAmount: 1_90 },
        ],
      });
      ask(operator, "ShowReport", { showId }).expect("ShowReportDetails", {
        paidAmount: 118_90,
        taxAmount: 8_90,
        sales: [
          { name: "Pass", ticketCount: 1 },
          { name: "T-shirt", ticketCount: 1 },
        ],
      });
    }));

  test("add-ons stay with their ticket, but can be returned alone", () =>
    atConference((conference, { when }) => {
      conference.buy(line(PASS, 1, shirt, workshop));
      when(operator, "ReturnTickets", { tickets: ticketsOf(1, 2) }).expectRejection("AddOnParted", 3);
      when(ann, "TransferTickets", { toAccountId: 3, tickets: ticketsOf(2) }).expectRejection(
        "AddOnParted",
        1,
      );
      when(ann, "OfferTicket", { ticketId: 1, price: 1 }).expectRejection("AddOnParted", 2);
      when(operator, "ReturnTickets", { tickets: ticketsOf(2) }).expect("RefundMade", { amount: 11_90 });
      when(ann, "TransferTickets", { toAccountId: 3, tickets: ticketsOf(1, 3) }).expect("TicketsMoved");
    }));

  test("another option costs nothing, and another product the difference", () =>
    atConference((conference, { when }) => {
      conference.buy({ ...day(SUNDAY), addOns: [shirt] });
      conference.change(SHIRT, { price: 20_00 });
      when(ann, "ExchangeTickets", { showId, tickets: ticketsOf(2), sectionNumber: LARGE }).expect(
        "TicketsExchanged",
        { paidAmount: 0 },
      );
      when(ann, "ExchangeTickets", { showId, tickets: ticketsOf(1), productNumber: PASS }).expect(
        "TicketsExchanged",
        { paidAmount: 47_00 },
      );
      when(ann, "ExchangeTickets", { showId, tickets: ticketsOf(2), productNumber: PASS }).expectRejection(
        "AddOnAlone",
      );
      when(ann, "ExchangeTickets", {
        showId: 7,
        tickets: ticketsOf(1),
        sectionNumber: FLOOR,
      }).expectRejection("UnknownProduct");
      expect(conference.free).toEqual([5, 5, 2, 2, 1, 2]);
    }));

  test("an exchange for a later day remembers how late it was, and one for another size does not", () =>
    atConference((conference, { given, ask, after }) => {
      conference.buy({ ...day(SATURDAY), addOns: [shirt] });
      after("99h");
      given(ann, "ExchangeTickets", { showId, tickets: ticketsOf(1), sectionNumber: SUNDAY });
      given(ann, "ExchangeTickets", { showId, tickets: ticketsOf(2), sectionNumber: LARGE });
      const { tickets } = ask(ann, "Order", { orderId: 1 }).reply as unknown as {
        tickets: { exchangeNoticeMinutes?: number }[];
      };
      expect(tickets.map(({ exchangeNoticeMinutes }) => exchangeNoticeMinutes)).toEqual([60, undefined]);
    }));

  test("a cancelled show refunds every line", () =>
    atConference((conference, { given, ask }) => {
      conference.buy(line(PASS, 2, shirt, workshop));
      given(operator, "CancelShow", { showId });
      expect(ask(ann, "Balance", { accountId: 2, assetId: 1 }).reply).toMatchObject({ free: 100_000 });
      ask(operator, "OfficeFigures").expect("OfficeFiguresDetails", { soldCount: 0, oversoldCount: 0 });
    }));
});
