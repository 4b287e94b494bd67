import { readClientSecret } from "@lockstep/cluster/client-protocol/client-secret";
import { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { nodeWorld } from "@lockstep/cluster/client/node-world";
import { TcpDialer } from "@lockstep/cluster/transport/tcp";
import { Role } from "@lockstep/domain/contract/context";
import {
  type AnswerListener,
  type Caller,
  type EventCursor,
  Outcome,
  type QueryOptions,
} from "@lockstep/domain/contract/cluster-port";
import type { ChannelEntry } from "@lockstep/gateway/catalog";
import type { PastEvents, PastListener } from "@lockstep/gateway/events/past-events";
import { historySchemaIdsOf } from "@lockstep/host/application";
import { type PageReader, pagesOf, readPages } from "@lockstep/host/history/past-pages";
import type { PastPage } from "@lockstep/host/history/thread-messages";
import { forwardQuery, type ForwardedAnswer } from "@lockstep/host/history/forwarded-queries";
import type { LinkOption } from "@lockstep/host/node/options/links";
import { application } from "./application.ts";

/** Principal of a gateway's own requests. */
export const GATEWAY: Caller = { principalId: 0, roles: Role.Gateway };

const historySchemaIds = historySchemaIdsOf(application);

/** Client of one partition's cluster. Queries of its history go to the gateways of its nodes. */
export class PartitionClient extends ClusterClient implements PastEvents {
  #gatewayUrls: readonly string[] = [];
  readonly #secret: Uint8Array;

  /** @throws SecretFileError */
  constructor({ endpoints, secretPath }: LinkOption) {
    const secret = readClientSecret(secretPath);
    super({
      dialer: new TcpDialer(),
      endpoints,
      secret,
      owner: GATEWAY,
      world: nodeWorld,
      sessionWhenNeeded: true,
    });
    this.#secret = secret;
  }

  override query(
    caller: Caller,
    message: Uint8Array,
    options: QueryOptions,
    listener: AnswerListener,
    tag: number,
  ): void {
    const schemaId = new DataView(message.buffer, message.byteOffset).getUint16(4, true);
    if (!historySchemaIds.has(schemaId)) return super.query(caller, message, options, listener, tag);
    void this.#askHistory(caller, message.slice(), options).then((answer) => {
      if (answer === undefined) listener.onAnswer(tag, Outcome.Unknown, new Uint8Array(0), 0);
      else listener.onAnswer(tag, answer.outcome, answer.bytes, answer.position);
    });
  }

  readPast({ path }: ChannelEntry, key: string, after: EventCursor, listener: PastListener): void {
    const readerAt = (url: string): PageReader =>
      pagesOf(url, this.#secret, { channel: path, key: Number(key) });
    const pageOfAnyNode = async (cursor: EventCursor): Promise<PastPage | undefined> => {
      if (this.#gatewayUrls.length === 0) await this.#findGateways();
      for (const url of this.#gatewayUrls) {
        const page = await new Promise<PastPage | undefined>((resolve) => readerAt(url)(cursor, resolve));
        if (page !== undefined) return page;
      }
      return undefined;
    };
    readPages((cursor, onPage) => void pageOfAnyNode(cursor).then(onPage), after, listener);
  }

  /** Asks the history of any node; the first node that answers gets the next query first. */
  async #askHistory(
    caller: Caller,
    message: Uint8Array,
    options: QueryOptions,
  ): Promise<ForwardedAnswer | undefined> {
    let behind: ForwardedAnswer | undefined;
    if (this.#gatewayUrls.length === 0) await this.#findGateways();
    for (const url of this.#gatewayUrls) {
      // The next node is asked. If none answers, the caller learns that the query was not answered.
      const answer = await forwardQuery(url, this.#secret, caller, message, options).catch(() => undefined);
      if (answer?.outcome === Outcome.Replied) return answer;
      if (answer?.outcome === Outcome.HistoryBehind) behind ??= answer;
      this.#gatewayUrls = [...this.#gatewayUrls.filter((other) => other !== url), url];
    }
    return behind;
  }

  async #findGateways(): Promise<void> {
    // Without addresses, this query goes unanswered, and the next one looks again.
    const answer = await this.ask({ ask: "status" }, "near").catch(() => undefined);
    if (answer === undefined || !("status" in answer)) return;
    this.#gatewayUrls = answer.status.members.flatMap(({ gatewayUrl }) => gatewayUrl ?? []);
  }
}
