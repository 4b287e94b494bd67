/** Minor units, from "Minimum charge amount by currency" at https://docs.stripe.com/currencies. Its other currencies have 50. */
const MINIMUMS: Readonly<Record<string, number>> = {
  AED: 200,
  CZK: 1_500,
  DKK: 250,
  GBP: 30,
  HKD: 400,
  HUF: 17_500,
  MXN: 1_000,
  MYR: 200,
  NOK: 300,
  PLN: 200,
  RON: 200,
  SEK: 300,
  THB: 1_000,
};

/** Returns Stripe's smallest charge for an account that is paid out in this currency. For any other, it depends on the exchange rate. */
export const minimumChargeIn = (currency: string): number => MINIMUMS[currency] ?? 50;
