/** An error in Binance's form. Clients act on `code`, and on the text of some messages. */
export class BinanceError extends Error {
  override readonly name = "BinanceError";
  readonly code: number;
  /** HTTP status. */
  readonly status: number;
  /** Outcomes of both parts of a request that does two things. */
  readonly data: object | undefined;
  /** Time at which the same request may succeed; undefined if unknown. */
  retryAtMs: number | undefined;

  constructor(code: number, message: string, status = 400, data?: object) {
    const { stackTraceLimit } = Error; // Its stack is never read.
    Error.stackTraceLimit = 0;
    super(message);
    Error.stackTraceLimit = stackTraceLimit;
    this.code = code;
    this.status = status;
    this.data = data;
  }

  body(): object {
    const { code, message: msg, data } = this;
    return data === undefined ? { code, msg } : { code, msg, data };
  }
}

export function missing(name: string): BinanceError {
  return new BinanceError(-1102, `Mandatory parameter '${name}' was not sent, was empty/null, or malformed.`);
}

/** Creates the error for a request that needs one of two parameters, and has neither. */
export function missingBoth(one: string, other: string): BinanceError {
  return new BinanceError(-1102, `Param '${one}' or '${other}' must be sent, but both were empty/null!`);
}

export const combinationInvalid = (): BinanceError =>
  new BinanceError(-1128, "Combination of optional parameters invalid.");

/** @param legal pattern, in Binance's notation, or words that the parameter accepts */
export function illegal(name: string, legal: string): BinanceError {
  return new BinanceError(
    -1100,
    `Illegal characters found in parameter '${name}'; legal range is '${legal}'.`,
  );
}

/** Creates the error for an order that breaks a rule of its market. */
export function filterFailure(filter: string, reason?: string): BinanceError {
  return new BinanceError(-1013, `Filter failure: ${filter}${reason === undefined ? "" : `: ${reason}.`}`);
}

export const wrongTimeUnit = (): BinanceError =>
  new BinanceError(-1194, "Invalid value for time unit; expected MILLISECOND.");

export const unknownOrder = (): BinanceError => new BinanceError(-2011, "Unknown order sent.");
