import type {} from "@fastify/rate-limit"; // app.createRateLimit
import type { FastifyInstance, FastifyRequest } from "fastify";
import { Problem } from "../problem.ts";
import { connectionOf } from "./connection-of.ts";

/** Counts one entry for a request. @throws Problem RATE_LIMITED if its sender has had enough */
export type Allowance = (request: FastifyRequest) => Promise<void>;

const DAY_MS = 86_400_000;
const SENDERS_MAX = 100_000;

/**
 * Limits what a visitor adds to tables that nothing frees, over all routes that share the allowance. A route's rate limit
 * does not protect those: six entries a minute are three million a year.
 *
 * @param max entries in each window, by default for a client's network in a day
 */
export function allowance(
  app: FastifyInstance,
  max: number,
  {
    windowMs = DAY_MS,
    senderOf = networkOf,
  }: { windowMs?: number; senderOf?: (request: FastifyRequest) => string } = {},
): Allowance {
  const options = { max, timeWindow: windowMs, keyGenerator: senderOf, cache: SENDERS_MAX };
  const count = app.createRateLimit(options);
  return async (request) => {
    const limit = await count(request);
    if (limit.isAllowed || !limit.isExceeded) return;
    const minutes = Math.ceil(limit.ttlInSeconds / 60);
    throw new Problem(
      "RATE_LIMITED",
      `Too many such requests have come from you or your network. Try again in ${minutes} min.`,
    );
  };
}

/** An IPv4 address, or the /48 of an IPv6 address: one subscriber may have all of its 65,536 subnets. */
function networkOf(request: FastifyRequest): string {
  const connection = connectionOf(request);
  return connection.startsWith("::")
    ? connection
    : [...connection.split(":"), "0", "0"].slice(0, 3).join(":");
}
