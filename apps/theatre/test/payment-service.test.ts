import { expect, test } from "vitest";
import { parsePaymentService } from "../payments/payment-service.ts";

test("a payment service is Stripe, or a test server on this machine, which gets no key through a network", () => {
  expect(parsePaymentService("stripe")).toEqual({ name: "stripe" });
  expect(parsePaymentService("stripe@http://127.0.0.1:12111").testServer!.port).toBe("12111");
  for (const text of ["paypal", "stripe@http://stripe.example", "stripe@127.0.0.1:12111", ""]) {
    expect(() => parsePaymentService(text)).toThrow("it takes stripe, or for tests a server on this machine");
  }
});
