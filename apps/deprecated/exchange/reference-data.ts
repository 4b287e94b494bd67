import type { LockstepError, Markets } from "@lockstep/trading/client";
import { problemBody, RejectedError } from "@lockstep/gateway/problem";

/** @throws RejectedError as the service would, with the names that there are */
export function known<Kind extends "market" | "asset">(
  kind: Kind,
  name: string | number,
  markets: Markets,
): ReturnType<Markets[Kind]> {
  try {
    return markets[kind](name) as ReturnType<Markets[Kind]>;
  } catch (error) {
    const { code, message } = error as LockstepError;
    const title = "The service refused the request";
    throw new RejectedError(problemBody(code, 404, title, `${message}.`, { field: kind, value: name }));
  }
}
