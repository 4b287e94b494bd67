import { decimalPrice, type Form, FORMS, orderTerms } from "../orders/place-order.ts";
import { REFERENCE_PRICE_TICKS } from "../orders/market-orders.ts";
import { symbolOf } from "../orders/venue-setup.ts";
import { binanceCalls } from "./binance-calls.ts";

/** One way to send one request. */
export interface RequestRow {
  readonly request: Request;
  /** `cluster` is HTTP to three nodes; `batch` is a JSON WebSocket with arrays of commands. */
  readonly transport: "http" | "cluster" | "ws" | "batch" | "client";
  readonly variant?: "signed" | "idempotent" | "rejected" | "leader" | "follower";
  readonly form: Form | "binance";
}

export type Request = "place" | "amend" | "cancel" | "book" | "balances";

/** What a request refers to. */
export interface Subject {
  readonly accountId: number;
  readonly marketId: number;
  /** An open order of the account, for an amendment or a cancel. */
  readonly orderId: string;
}

export interface Call {
  readonly method: "GET" | "POST" | "DELETE";
  /** Such as `exchange.place-order`; of the Binance API, the URL's path. */
  readonly path: string;
  readonly fields: (subject: Subject) => object;
  /** Text that every right answer contains. */
  readonly expected: string;
}

/** Makes the requests in an adapter's form. @param bidTicks price of the orders */
export type AdapterCalls = (bidTicks: number) => Readonly<Partial<Record<Request, Call>>>;

const ADAPTERS: Readonly<Partial<Record<"binance", AdapterCalls>>> = { binance: binanceCalls };
/** False in a fork that has left it out. */
export const HAS_BINANCE: boolean = "binance" in ADAPTERS;

export const REQUEST_ROWS: readonly RequestRow[] = [
  ...overHttp("place"),
  ...inBothForms("place", "http", "signed"),
  ...inBothForms("place", "http", "idempotent"),
  ...inBothForms("place", "http", "rejected"),
  ...inBothForms("place", "cluster", "leader"),
  ...inBothForms("place", "cluster", "follower"),
  ...inBothForms("place", "ws"),
  ...inBothForms("place", "ws", "rejected"),
  ...inBothForms("place", "batch"),
  ...inBothForms("place", "client"),
  ...inBothForms("amend", "http"),
  ...inBothForms("amend", "ws"),
  ...overHttp("cancel"),
  ...inBothForms("cancel", "ws"),
  ...overHttp("book"),
  ...overHttp("balances"),
];

/** Below the book's bids, so that no order trades and every turn finds the same state. */
export const BID_TICKS: number = REFERENCE_PRICE_TICKS - 1_000;
/** Within the market's limits, but more than the trader can pay. */
const UNAFFORDABLE_LOTS = 1_000_000;

export function nameOf({ request, transport, variant, form }: RequestRow): string {
  return [request, transport, variant, form].filter((part) => part !== undefined).join("/");
}

export function callOf({ request, variant, form }: RequestRow): Call {
  if (form === "binance") return ADAPTERS[form]!(BID_TICKS)[request]!;
  const either = <Value>(decimals: Value, integers: Value): Value =>
    form === "decimals" ? decimals : integers;
  const decimals = either({ decimals: true }, {});
  const isRejected = variant === "rejected";
  const calls: Readonly<Record<Request, Call>> = {
    place: {
      method: "POST",
      path: "exchange.place-order",
      fields: ({ accountId, marketId }) => ({
        accountId,
        side: "buy",
        timeInForce: "immediateOrCancel",
        ...orderTerms(form, { marketId, market: 0 }, BID_TICKS, isRejected ? UNAFFORDABLE_LOTS : 1),
      }),
      expected: isRejected ? "INSUFFICIENT_FUNDS" : either('"executed":', '"executedLots":0'),
    },
    amend: {
      method: "POST",
      path: "exchange.amend-order",
      fields: ({ accountId, orderId }) => ({
        accountId,
        orderId,
        ...either<object>(
          { price: decimalPrice(BID_TICKS + 1), quantity: "2" },
          { priceTicks: BID_TICKS + 1, quantityLots: 2 },
        ),
      }),
      expected: either('"remaining":"2"', '"remainingLots":2'),
    },
    cancel: {
      method: "POST",
      path: "exchange.cancel-order",
      fields: ({ accountId, orderId }) => ({ accountId, orderId, ...decimals }),
      expected: either('"cancelled":"1"', '"cancelledLots":1'),
    },
    book: {
      method: "GET",
      path: "exchange.book",
      fields: ({ marketId }) => either<object>({ market: symbolOf(0) }, { marketId }),
      expected: either('"price":', '"priceTicks":'),
    },
    balances: {
      method: "GET",
      path: "accounts.balances",
      fields: ({ accountId }) => ({ accountId, ...decimals }),
      expected: either('"freeDecimal":', '"free":'),
    },
  };
  return calls[request];
}

function inBothForms(
  request: Request,
  transport: RequestRow["transport"],
  variant?: RequestRow["variant"],
): RequestRow[] {
  return FORMS.map((form) => ({ request, transport, ...(variant && { variant }), form }));
}

function overHttp(request: Request): RequestRow[] {
  const own = inBothForms(request, "http");
  return HAS_BINANCE ? [...own, { request, transport: "http", form: "binance" }] : own;
}
