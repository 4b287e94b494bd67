import { createHmac, timingSafeEqual } from "node:crypto";
import type { IncomingHttpHeaders } from "node:http";
import { Problem } from "@lockstep/gateway/problem";
import { unlistedRoute } from "@lockstep/web/unlisted-route";

/** Options of routes whose handlers call `checkMember`. */
export const FOR_MEMBERS: object = unlistedRoute({ verifiedBy: "the cluster's secret" });

/** Greatest age of a proof; allows for the difference between members' clocks. */
const AGE_MS_MAX = 600_000;

/**
 * Header that proves to another member's gateway that the caller has the cluster's secret: a time and its signature.
 */
export const MEMBER_HEADER = "x-lockstep-member";

export function memberProof(secret: Uint8Array, nowMs: number): string {
  return `${nowMs}.${createHmac("sha256", secret).update(`member ${nowMs}`).digest("hex")}`;
}

/** @throws Problem if the request has no proof of the secret */
export function checkMember(secret: Uint8Array, headers: IncomingHttpHeaders): void {
  if (isMemberProof(secret, headers[MEMBER_HEADER], Date.now())) return;
  throw new Problem("UNAUTHENTICATED", "Only members and gateways with the cluster's secret may ask this.");
}

function isMemberProof(secret: Uint8Array, proof: unknown, nowMs: number): boolean {
  if (typeof proof !== "string" || !/^\d{1,16}\.[0-9a-f]{64}$/.test(proof)) return false;
  const atMs = Number(proof.split(".")[0]);
  const expected = Buffer.from(memberProof(secret, atMs));
  return timingSafeEqual(Buffer.from(proof), expected) && Math.abs(nowMs - atMs) < AGE_MS_MAX;
}
