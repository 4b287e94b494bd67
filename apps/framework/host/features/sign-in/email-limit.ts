import type {} from "@fastify/rate-limit"; // app.createRateLimit
import type { FastifyInstance, FastifyRequest } from "fastify";
import { TEN_MINUTES_MS } from "./route-options.ts";

/**
 * Limits the emails that one address gets on request: more would be a nuisance for its owner.
 *
 * @param max emails in ten minutes
 * @param addressIn finds the email address in a request
 * @returns a function that counts a request, and returns true if its address has had enough emails
 */
export function limitEmails(
  app: FastifyInstance,
  max: number,
  addressIn: (request: FastifyRequest) => string,
): (request: FastifyRequest) => Promise<boolean> {
  const count = app.createRateLimit({
    max,
    timeWindow: TEN_MINUTES_MS,
    keyGenerator: (request: FastifyRequest) => addressIn(request).toLowerCase(),
  });
  return async (request) => {
    const limit = await count(request);
    return !limit.isAllowed && limit.isExceeded;
  };
}
