import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { deserialize, serialize } from "node:v8";
import { readClientSecret } from "@lockstep/cluster/client-protocol/client-secret";
import { LAST_STEP } from "@lockstep/cluster/history/history";
import type { EventCursor } from "@lockstep/domain/contract/cluster-port";
import type { PastListener } from "@lockstep/gateway/events/past-events";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { outgoingFetch } from "@lockstep/gateway/client/requests/outgoing";
import type { NodeHistory } from "./node-history.ts";
import { checkMember, FOR_MEMBERS, MEMBER_HEADER, memberProof } from "./rows/member-proof.ts";
import { sealed, unsealed } from "./rows/sealed-stream.ts";
import type { PastPage } from "./thread-messages.ts";

const PATH = "/v1/cluster/past";
/** Longest wait for a history that is far behind. */
const HISTORY_TIMEOUT_MS = 30_000;

/** Events of one value of a channel's key. */
export interface PastQuestion {
  /** Path such as `exchange.book`. */
  readonly channel: string;
  readonly key: number;
}

/** @param onPage gets undefined if the history lacks a part of the events, or does not answer in time */
export type PageReader = (after: EventCursor, onPage: (page: PastPage | undefined) => void) => void;

/** Reads pages of a node's own history. */
export function ownPages(history: NodeHistory, question: PastQuestion, minPosition: number): PageReader {
  return (after, onPage) =>
    history.read({ ...question, after, minPosition }, HISTORY_TIMEOUT_MS, (page) =>
      onPage(history.completeSince > after.position ? undefined : page),
    );
}

/** Passes events page by page to a listener. */
export function readPages(read: PageReader, after: EventCursor, listener: PastListener): void {
  read(after, (page) => {
    if (page === undefined) return listener.onGap();
    for (const { message, position, step, timeUs } of page.events) {
      const view = new DataView(message.buffer, message.byteOffset, message.byteLength);
      listener.onEvent(view, position, step, timeUs);
    }
    if (listener.isOver === true) return;
    if (page.endPosition === undefined) readPages(read, page.events.at(-1)!, listener);
    else listener.onEnd({ position: page.endPosition, step: LAST_STEP });
  });
}

/** Serves pages to gateways in other processes and partitions, sealed with the cluster's secret. */
export function pastPages(history: NodeHistory, secretPath: string): GatewayPlugin {
  return async (app) => {
    app.get<{ Querystring: Readonly<Record<string, string>> }>(PATH, FOR_MEMBERS, (request, reply) => {
      const secret = readClientSecret(secretPath);
      checkMember(secret, request);
      const { channel = "", key, position, step } = request.query;
      const { appliedPosition } = app.cluster.port.status();
      const read = ownPages(history, { channel, key: Number(key) }, appliedPosition);
      read({ position: Number(position), step: Number(step) }, (page) => {
        if (page === undefined) return void reply.code(204).send();
        const records = sealed(secret, Readable.from([serialize(page)]));
        reply.type("application/octet-stream").send(Readable.from(records, { objectMode: false }));
      });
      return reply;
    });
  };
}

/** Reads pages of the history of a node in another process. */
export function pagesOf(gatewayUrl: string, secret: Uint8Array, { channel, key }: PastQuestion): PageReader {
  const read = async ({ position, step }: EventCursor): Promise<PastPage | undefined> => {
    const question = new URLSearchParams({
      channel,
      key: `${key}`,
      position: `${position}`,
      step: `${step}`,
    });
    const response = await outgoingFetch(`${gatewayUrl}${PATH}?${question.toString()}`, {
      headers: { [MEMBER_HEADER]: memberProof(secret, Date.now()) },
      signal: AbortSignal.timeout(2 * HISTORY_TIMEOUT_MS),
    });
    const bytes = new Uint8Array(await response.arrayBuffer());
    if (response.status !== 200) return undefined;
    return deserialize(await buffer(unsealed(secret, Readable.from([bytes])))) as PastPage;
  };
  // A member that fails is like one that lacks the page: the subscriber gets it elsewhere, or is told of the gap.
  return (after, onPage) => void read(after).then(onPage, () => onPage(undefined));
}
