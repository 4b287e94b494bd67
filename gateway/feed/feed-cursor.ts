import type { EventCursor } from "../cluster-port.ts";
import type { Gap } from "../events/channel-follower.ts";
import type { EventHub } from "../events/event-hub.ts";
import { Problem } from "../problem.ts";
import { invalidParameter } from "../requests/request-options.ts";
import { type JsonSchema, type MessageShape, messageText, type StreamAddress } from "./feed.ts";

/**
 * Writes the cursor of a stream: `logId.position.step` for each of its logs. Clients treat it as opaque. It has the logs' ids,
 * so that a client need not keep anything else to learn of a restore.
 */
export function cursorText(hubs: readonly EventHub[], cursors: readonly EventCursor[]): string {
  return cursors
    .map(({ position, step }, log) => `${hubs[log].logId ?? UNKNOWN_LOG}.${position}.${step}`)
    .join("_");
}

/** Reads a client's cursor. @returns undefined if it is of other logs @throws Problem */
export function readCursor(hubs: readonly EventHub[], text: string): readonly EventCursor[] | undefined {
  const parts = text.split("_").map((part) => {
    const [, logId, position, step] = /^(\d{1,16})\.(\d{1,15})\.(\d{1,5})$/.exec(part) ?? [];
    if (logId === undefined) throw invalidCursor(text);
    return { logId, position: Number(position), step: Number(step) };
  });
  if (parts.length !== hubs.length) return undefined;
  for (const [log, { logId }] of parts.entries()) {
    if (logId === UNKNOWN_LOG) continue;
    if (hubs[log].logId === undefined) throw new Problem("NO_LEADER", "This node does not know its log yet.");
    if (hubs[log].logId !== logId) return undefined;
  }
  return parts.map(({ position, step }) => ({ position, step }));
}

export function invalidCursor(text: string): Problem {
  return invalidParameter("from", text, "a cursor from an earlier message of this stream");
}

/** Writes the message that names missed events. A snapshot at `upTo` must follow. */
export function gapText(
  address: StreamAddress,
  { isOtherLog }: Pick<Gap, "isOtherLog">,
  after: string,
  upTo: string,
): string {
  const detail = isOtherLog
    ? "The cursor is of another log: the cluster was restored from a backup, or is another one. Drop what you know, and use the snapshot."
    : "This node no longer has the events between these cursors. Continue from the snapshot, or resume at another node.";
  return messageText("gap", address, { after, upTo, isOtherLog, detail });
}

export const CURSOR_SCHEMA: JsonSchema = {
  type: "string",
  description: "opaque; pass the last one as `from` to resume on any node",
};

export const GAP_SHAPE: MessageShape = {
  doc: "Messages are missing, because neither the node's memory nor its history has them. A snapshot follows.",
  properties: {
    after: { type: "string", description: "cursor up to which you have everything" },
    upTo: { type: "string", description: "cursor up to which messages are missing" },
    isOtherLog: {
      type: "boolean",
      description: "true after a restore from a backup: earlier messages may be undone",
    },
    detail: { type: "string" },
  },
};

const UNKNOWN_LOG = "0";
