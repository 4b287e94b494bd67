import { expect, test } from "vitest";
import { PaymentOutcome, PaymentStatus } from "../ticketing-messages.ts";
import { type BoxOfficeHost, customer, type Message } from "./ticketing-host.ts";
import { drawing, drawn, holdPlaces, holdSeats, release, reply } from "./ticketing-office.ts";

const prices = [
  { category: 1, price: 1_000 },
  { category: 1, price: 500, priceName: "child" },
  { category: 2, price: 400 },
];

/** Requests payment 1 of customer 2 for seats 0 and 1. */
function asked(): BoxOfficeHost {
  const host = drawn(["......"], { prices }, 3);
  const [{ holdId }] = holdSeats(host, [0, 1]);
  host.send("RequestPayment", { holdId }, customer(2));
  return host;
}

function captured(host: BoxOfficeHost): Message {
  const outcome = PaymentOutcome.Captured;
  return host.send("ReportPayment", { paymentId: 1, outcome, reference: "charge" })[0]!;
}

test("seats and guests of a hold do not change while a payment service takes the money, which buys the tickets", () => {
  const host = asked();
  const change = (command: string, fields: object): Message =>
    host.send(command, { holdId: 1, ...fields }, customer(2))[0]!;
  const rejections = [
    change("ChoosePriceTypes", { guests: [{ priceType: 2 }] }),
    change("ExchangeHold", { seats: [{ seat: 3 }, { seat: 4 }] }),
    change("ExchangeHold", { seatCount: 1 }),
  ];
  expect(rejections).toEqual(rejections.map(() => ({ message: "PaymentUnderWay", value: 1 })));
  expect(holdSeats(host, [1, 2])).toEqual([{ message: "SeatTaken", value: 1 }]);
  expect([captured(host).status, drawing(host)]).toEqual([PaymentStatus.Bought, "ss...."]);
});

test("places of an area do not change while a payment service takes the money", () => {
  const host = drawn(["......"], { prices }, 3);
  const [{ holdId }] = holdPlaces(host, 2);
  host.send("RequestPayment", { holdId }, customer(2));
  expect(reply(host.send("ExchangeHold", { holdId, seatCount: 3 }, customer(2)))).toBe("PaymentUnderWay");
  expect(captured(host).status).toBe(PaymentStatus.Bought);
});

test("guests choose again after a payment has failed", () => {
  const host = asked();
  host.send("ReportPayment", { paymentId: 1, outcome: PaymentOutcome.Failed, reference: "" });
  const child = { holdId: 1, guests: [{ priceType: 2 }] };
  expect(host.send("ChoosePriceTypes", child, customer(2))[0]).toMatchObject({ amount: 1_500 });
});

test("money for seats that the guest has released in the meantime goes back", () => {
  const host = asked();
  release(host, 1);
  expect([captured(host).status, drawing(host)]).toEqual([PaymentStatus.Refunded, "......"]);
  expect(host.send("DuePayments")[0]!.refunds).toMatchObject([{ amount: 2_000 }]);
});
