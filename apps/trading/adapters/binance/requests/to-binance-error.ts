import type { ProblemBody } from "@lockstep/gateway/problem";
import { toProblem } from "@lockstep/gateway/requests/to-problem";
import { BinanceError } from "./binance-error.ts";

/** Converts any error of a request into one that Binance's clients know. */
export function toBinanceError(
  error: unknown,
  logger: { warn(details: object, message: string): void },
): BinanceError {
  if (error instanceof BinanceError) return error;
  const { statusCode = 500, message } = error as Error & { statusCode?: number; code?: unknown };
  const isFastifys = String((error as { code?: unknown }).code).startsWith("FST_");
  if (isFastifys && statusCode < 500) return new BinanceError(-1130, message, statusCode);
  return fromProblem(toProblem(error, logger));
}

function fromProblem({ code, status, detail, driftMs, value }: ProblemBody): BinanceError {
  if (code === "TIMESTAMP_OUTSIDE_WINDOW" && Number(driftMs) > 0) {
    const aheadMs = Math.ceil(Number(driftMs));
    return new BinanceError(-1021, `Timestamp for this request was ${aheadMs}ms ahead of the server's time.`);
  }
  if (code === "TOO_MANY_UNFILLED_ORDERS") return tooManyOrders(Number(value));
  const known = ERRORS[code];
  // Clients have no other place to find the name of a rejection that Binance lacks, such as an extension's.
  if (known === undefined) {
    return new BinanceError(
      status < 500 ? -2010 : -1000,
      status < 500 ? `${code}: ${detail}` : detail,
      status,
    );
  }
  const [binanceCode, message = detail, httpStatus = 400] = known;
  return new BinanceError(binanceCode, message, httpStatus);
}

/** @param untilUs time at which the account may place more */
function tooManyOrders(untilUs: number): BinanceError {
  const error = new BinanceError(-1015, "Too many new orders.", 429);
  error.retryAtMs = Math.ceil(untilUs / 1_000);
  return error;
}

const BUSY = "Server is currently overloaded with other requests. Please try again in a few minutes.";
const FAILED = "Internal error; unable to process your request. Please try again.";
const TIMED_OUT =
  "Timeout waiting for response from backend server. Send status unknown; execution status unknown.";
const NOT_ALLOWED = "Invalid API-key, IP, or permissions for action.";

/**
 * Errors by the codes of rejections and of the gateway: Binance's code, its message (the problem's own if absent), and
 * the HTTP status, 400 by default. Clients compare some messages letter by letter.
 */
const ERRORS: Readonly<
  Record<string, readonly [code: number, message?: string | undefined, status?: number]>
> = {
  INSUFFICIENT_FUNDS: [-2010, "Account has insufficient balance for requested action."],
  POST_ONLY_WOULD_TRADE: [-2010, "Order would immediately match and take."],
  CLIENT_ORDER_ID_TAKEN: [-2010, "Duplicate order sent."],
  BAD_TRIGGER: [-2010, "Stop price would trigger immediately."],
  OTHER_ORDER_STATUS: [-2011, "Order was not canceled due to cancel restrictions."],
  ACCOUNT_SUSPENDED: [-2010, "This action is disabled on this account."],
  MARKET_CLOSED: [-1013, "Market is closed."],
  MARKET_HALTED: [-1013, "Market is closed."],
  BAD_PRICE: [-1013, "Filter failure: PRICE_FILTER"],
  BAD_QUANTITY: [-1013, "Filter failure: LOT_SIZE"],
  BAD_NOTIONAL: [-1013, "Filter failure: NOTIONAL"],
  AMOUNT_OUT_OF_RANGE: [-1013, "Filter failure: NOTIONAL"],
  POSITION_TOO_LARGE: [-1013, "Filter failure: MAX_POSITION"],
  OUTSIDE_PRICE_BAND: [-1013, "Filter failure: PERCENT_PRICE"],
  TOO_MANY_OPEN_ORDERS: [-1013, "Filter failure: MAX_NUM_ORDERS"],
  BAD_TIME_IN_FORCE: [-1115, "Invalid timeInForce."],
  UNKNOWN_MARKET: [-1121, "Invalid symbol."],
  UNKNOWN_ORDER: [-2013, "Order does not exist."],
  ORDER_CLOSED: [-2011, "Unknown order sent."],

  LEVEL_TOO_LOW: [-4015],
  CUSTOMER_BLOCKED: [-4015],
  BELOW_PAYOUT_MINIMUM: [-4022],
  OVER_LEVEL_LIMIT: [-4023],
  NOT_ENOUGH_TO_WITHDRAW: [-4026],
  BAD_PAYOUT_ADDRESS: [-4033],
  BAD_PAYOUT_IBAN: [-4033],
  DESTINATION_NOT_SAVED: [-4035],
  DESTINATION_TOO_NEW: [-4036],
  NOT_ENROLLED: [-4039],

  UNAUTHENTICATED: [-2014, "API-key format invalid.", 401],
  UNKNOWN_KEY: [-2015, NOT_ALLOWED, 401],
  FORBIDDEN: [-2015, NOT_ALLOWED, 401],
  NOT_OWNER: [-2015, NOT_ALLOWED, 401],
  SIGNATURE_MISSING: [-1102, "Mandatory parameters 'timestamp' and 'signature' must both be sent."],
  SIGNATURE_MISMATCH: [-1022, "Signature for this request is not valid."],
  SIGNATURE_REPLAYED: [-1022],
  TIMESTAMP_INVALID: [-1100, "Parameter 'timestamp' takes milliseconds since 1970."],
  TIMESTAMP_OUTSIDE_WINDOW: [-1021, "Timestamp for this request is outside of the recvWindow."],

  UNKNOWN_TYPE: [-1000, "This node keeps no history.", 503],
  RATE_LIMITED: [-1003, undefined, 429],
  OVERLOADED: [-1008, BUSY, 503],
  OUT_OF_SPACE: [-1008, BUSY, 503],
  NO_LEADER: [-1001, FAILED, 503],
  SHUTTING_DOWN: [-1001, FAILED, 503],
  KEYS_UNAVAILABLE: [-1001, FAILED, 503],
  HALTED: [-1001, FAILED, 503],
  QUARANTINED: [-1001, FAILED, 503],
  HISTORY_BEHIND: [-1008, undefined, 503],
  OUTCOME_UNKNOWN: [-1007, TIMED_OUT, 504],
  TIMED_OUT: [-1007, TIMED_OUT, 504],
};
