import {
  Batch,
  BATCH_HEADER_BYTES,
  BatchKind,
  commandHeaderBytes,
  RUN_HEADER_BYTES,
} from "../../log/batches/batch.ts";
import type { ServiceTable } from "../../state-machine/services/service-table.ts";
import type { Logger } from "../ports.ts";

export const SLOW_TURN_MS = 100;
/** A node that is slow in every turn must not flood its log. */
const LOG_INTERVAL_MS = 1_000;
const NAMED_COMMANDS_MAX = 5;
/** Naming a batch reads all its commands, and under full load nearly every batch takes a few milliseconds. */
const NAMED_BATCH_US_MIN = (SLOW_TURN_MS / 10) * 1_000;

/** Counts the turns that hold the node's thread too long, and logs each with its longest query or batch. */
export class SlowTurns {
  count = 0;
  private beganUs = 0;
  private loggedUs = -Infinity;
  private longestUs = 0;
  private longest: { readonly request: string; readonly position?: number } | undefined;

  constructor(
    readonly nowUs: () => number,
    private readonly logger: Logger,
    private readonly services: () => Pick<ServiceTable, "nameOf">,
  ) {}

  begin(): void {
    this.beganUs = this.nowUs();
    this.longestUs = 1_000; // Naming a request costs more than a short one takes.
    this.longest = undefined;
  }

  noteQuery(message: DataView, beganUs: number): void {
    if (this.isLongest(beganUs)) this.longest = { request: this.services().nameOf(message, 0) };
  }

  /** Hot path: once per batch. */
  noteBatch(bytes: Uint8Array, beganUs: number): void {
    if (this.nowUs() - beganUs < NAMED_BATCH_US_MIN || !this.isLongest(beganUs)) return;
    const batch = new Batch(bytes);
    this.longest = { request: this.commandsOf(batch) || "timers", position: batch.firstPosition };
  }

  end(): void {
    const nowUs = this.nowUs();
    if (nowUs - this.beganUs <= SLOW_TURN_MS * 1_000) return;
    this.count++;
    if (nowUs - this.loggedUs < LOG_INTERVAL_MS * 1_000) return;
    this.loggedUs = nowUs;
    const turnMs = Math.round((nowUs - this.beganUs) / 1_000);
    const request = this.longest && { requestMs: Math.round(this.longestUs / 1_000), ...this.longest };
    this.logger.warn(
      { turnMs, count: this.count, ...request },
      `a turn took more than ${SLOW_TURN_MS} ms, and all requests waited for it`,
    );
  }

  private isLongest(beganUs: number): boolean {
    const tookUs = this.nowUs() - beganUs;
    if (tookUs <= this.longestUs) return false;
    this.longestUs = tookUs;
    return true;
  }

  /** Names the kinds of commands in a batch, the rarest first: among many orders, the other one is the suspect. */
  private commandsOf({ kind, view, length }: Batch): string {
    if (kind !== BatchKind.Commands) return "";
    const kinds = new Map<number, { readonly offset: number; count: number }>();
    for (let run = BATCH_HEADER_BYTES; run < length; run += view.getUint32(run, true)) {
      let at = run + RUN_HEADER_BYTES;
      for (let left = view.getUint32(run + 4, true); left > 0; left--) {
        const offset = at + commandHeaderBytes(view.getUint8(at + 2));
        const templateAndSchema = view.getUint32(offset + 2, true);
        if (!kinds.has(templateAndSchema)) kinds.set(templateAndSchema, { offset, count: 0 });
        kinds.get(templateAndSchema)!.count++;
        at += 8 * view.getUint16(at, true);
      }
    }
    return [...kinds.values()]
      .sort((one, other) => one.count - other.count)
      .slice(0, NAMED_COMMANDS_MAX)
      .map(({ offset, count }) => `${this.services().nameOf(view, offset)}${count > 1 ? ` (${count})` : ""}`)
      .join(", ");
  }
}
