import type { FastifyReply, FastifyRequest } from "fastify";
import { cookieOf, secureAttribute } from "@lockstep/gateway/access/session-cookie";
import { cartDraftText } from "../client/cart-draft-text.ts";

/*
 * The fields that a guest has typed into the cart stay in a cookie until the payment: the log gets the buyer's name only
 * with an order. The page's script writes the same cookie while the guest types.
 */

const KEPT_S = 3_600;

/** Returns the typed fields; undefined if the browser has none. */
export function draftOf(request: FastifyRequest): URLSearchParams | undefined {
  const text = cookieOf(request, "cart");
  return text === "" ? undefined : new URLSearchParams(text);
}

/** Stores the typed fields of a form of the cart. Other forms leave the draft as it is. */
export function keepDraft(request: FastifyRequest, reply: FastifyReply, form: URLSearchParams): void {
  const text = cartDraftText([...form]);
  if (text !== "") write(request, reply, text, KEPT_S);
}

export const dropDraft = (request: FastifyRequest, reply: FastifyReply): void => write(request, reply, "", 0);

function write(request: FastifyRequest, reply: FastifyReply, text: string, keptS: number): void {
  reply.header(
    "set-cookie",
    `cart=${text}; Max-Age=${keptS}; Path=/cart; SameSite=Lax${secureAttribute(request, reply)}`,
  );
}
