/** Payment service that `--payments` names. */
export interface PaymentService {
  readonly name: "stripe";
  /** Server on this machine that stands for the service in tests; undefined for the service itself. */
  readonly testServer?: URL;
  /** Time between two reads of that server's events, from `?catchUpMs=` in its address; undefined for the usual one. */
  readonly catchUpMs?: number;
}

const EXPECTED =
  "it takes stripe, or for tests a server on this machine that answers as Stripe does: stripe@http://127.0.0.1:12111";

/** @throws RangeError */
export function parsePaymentService(text: string): PaymentService {
  if (text === "stripe") return { name: "stripe" };
  const [, address = ""] = /^stripe@(http:.+)$/.exec(text) ?? [];
  const testServer = URL.canParse(address) ? new URL(address) : undefined;
  // Requests have the secret key, which never crosses a network in clear text.
  if (testServer === undefined || !/^(localhost|127\.[\d.]+|\[::1\])$/.test(testServer.hostname)) {
    throw new RangeError(EXPECTED);
  }
  const catchUpMs = Number(testServer.searchParams.get("catchUpMs"));
  return { name: "stripe", testServer, ...(catchUpMs > 0 && { catchUpMs }) };
}
