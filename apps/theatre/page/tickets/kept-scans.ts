import type { LockstepError } from "../../client/index.ts";
import { http } from "@lockstep/web/page/session/http.ts";
import { isUnanswered } from "@lockstep/web/page/session/unanswered.ts";

/** Scan that the ticket office does not know yet. */
export interface KeptScan {
  readonly code: string;
  readonly isLeaving: boolean;
  readonly showId?: number;
  /** The quota that the door admits to; absent at the main door. */
  readonly sectionNumber?: number;
  /** Cluster time of the scan, in microseconds since 1970. */
  readonly scannedAt: number;
  /**
   * Key of the request that the door stopped waiting for. That request may still arrive, before or after the report, and
   * must not count as a second scan. Scans that an earlier release kept have none.
   */
  readonly idempotencyKey?: string;
  /** Ticket of the code. Scans that an earlier release kept have none. */
  readonly ticketId?: string;
  /** That ticket, or the add-on that the scan has used. */
  readonly usedTicketId?: string;
}

/** Scan that the door has accepted, and the ticket office has not. */
export interface Conflict {
  readonly scan: KeptScan;
  readonly refusal: LockstepError;
}

const STORED = "lockstep.scans";

let isReporting = false;

const keptScans = (): KeptScan[] => JSON.parse(localStorage.getItem(STORED) ?? "[]") as KeptScan[];

/** True if the door knows more about a ticket than the ticket office does. */
export function hasKeptScan(ticketId: string): boolean {
  return keptScans().some((scan) => scan.ticketId === ticketId || scan.usedTicketId === ticketId);
}

/** Keeps a scan on this device, also over a reload, until `reportScans` has reported it. */
export function keepScan(scan: KeptScan): void {
  localStorage.setItem(STORED, JSON.stringify([...keptScans(), scan]));
}

/**
 * Reports the kept scans, the oldest first. The ticket office may refuse one, for example because another door has
 * admitted the same ticket.
 * @returns the number of reported scans, and those that were refused
 */
export async function reportScans(): Promise<{ count: number; conflicts: readonly Conflict[] }> {
  const conflicts: Conflict[] = [];
  let count = 0;
  if (isReporting) return { count, conflicts };
  isReporting = true;
  try {
    for (let [scan] = keptScans(); scan !== undefined; [scan] = keptScans()) {
      try {
        await report(scan);
      } catch (error) {
        if (isUnanswered(error)) break;
        conflicts.push({ scan, refusal: error as LockstepError });
      }
      localStorage.setItem(STORED, JSON.stringify(keptScans().slice(1)));
      count++;
    }
  } finally {
    isReporting = false;
  }
  return { count, conflicts };
}

async function report({
  idempotencyKey,
  scannedAt,
  ticketId: _id,
  usedTicketId: _used,
  ...scan
}: KeptScan): Promise<void> {
  const client = http.peek()!;
  try {
    await client.command("ticketing.scan", { ...scan, scannedAt }, { idempotencyKey });
  } catch (error) {
    if ((error as LockstepError).code !== "IDEMPOTENCY_CONFLICT") throw error;
    // The first request has arrived. Repeating it exactly fetches its answer.
    await client.command("ticketing.scan", scan, { idempotencyKey });
  }
}
