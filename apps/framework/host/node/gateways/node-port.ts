import { readClientSecret } from "@lockstep/cluster/client-protocol/client-secret";
import { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { nodeWorld } from "@lockstep/cluster/client/node-world";
import { TcpDialer } from "@lockstep/cluster/transport/tcp";
import {
  type AnswerListener,
  type Caller,
  type ClusterStatus,
  Outcome,
  type QueryOptions,
} from "@lockstep/domain/contract/cluster-port";
import { Role } from "@lockstep/domain/contract/context";
import type { PastEvents } from "@lockstep/gateway/events/past-events";
import { type Application, historySchemaIdsOf } from "../../application.ts";
import { isRejection, rememberedBy } from "../../history/history-port.ts";
import { pagesOf, readPages } from "../../history/past-pages.ts";
import { forwardQuery } from "../../history/forwarded-queries.ts";
import type { GatewaySettings } from "./messages.ts";

const TEMPLATES = 65_536;
const NOTHING = new Uint8Array(0);

/**
 * Port of a gateway process to its node. Commands, queries and events take the native protocol; questions about the past
 * go to the node's own gateway.
 */
export class NodePort extends ClusterClient implements Partial<PastEvents> {
  readonly readPast?: PastEvents["readPast"];
  readonly #secret: Uint8Array;
  readonly #nodeUrl: string;
  readonly #historySchemaIds: ReadonlySet<number>;
  /** Rejections by query after which the history may know more. */
  readonly #remembered: ReadonlyMap<number, number>;

  /** @param statusSource returns the status that the node sent last */
  constructor(application: Application, settings: GatewaySettings, statusSource: () => ClusterStatus) {
    const { endpoints, secretPath, nodePort, hasHistory } = settings;
    const secret = readClientSecret(secretPath);
    super({
      dialer: new TcpDialer(),
      endpoints,
      secret,
      owner: { principalId: 0, roles: Role.Gateway },
      world: nodeWorld,
      sessionWhenNeeded: true,
      statusSource,
    });
    this.#secret = secret;
    this.#nodeUrl = `http://127.0.0.1:${nodePort}`;
    this.#historySchemaIds = hasHistory ? historySchemaIdsOf(application) : new Set();
    this.#remembered = hasHistory ? rememberedBy(application) : new Map();
    if (!hasHistory) return;
    this.readPast = (channel, key, after, listener) =>
      readPages(
        pagesOf(this.#nodeUrl, this.#secret, { channel: channel.path, key: Number(key) }),
        after,
        listener,
      );
  }

  override query(
    caller: Caller,
    message: Uint8Array,
    options: QueryOptions,
    listener: AnswerListener,
    tag: number,
  ): void {
    const view = new DataView(message.buffer, message.byteOffset, message.byteLength);
    const schemaId = view.getUint16(4, true);
    if (this.#historySchemaIds.has(schemaId)) {
      return void this.#askNode(caller, message.slice(), options, listener, tag);
    }
    const rejection = this.#remembered.get(schemaId * TEMPLATES + view.getUint16(2, true));
    if (rejection === undefined || options.skipsHistory === true) {
      return super.query(caller, message, options, listener, tag);
    }
    const question = message.slice();
    const remembering: AnswerListener = {
      onAnswer: (_tag, outcome, bytes, position) => {
        const isForgotten = outcome === Outcome.Replied && isRejection(bytes, rejection);
        if (isForgotten) void this.#askNode(caller, question, options, listener, tag);
        else listener.onAnswer(tag, outcome, bytes, position);
      },
    };
    super.query(caller, message, options, remembering, tag);
  }

  async #askNode(
    caller: Caller,
    message: Uint8Array,
    options: QueryOptions,
    listener: AnswerListener,
    tag: number,
  ): Promise<void> {
    const asked = forwardQuery(this.#nodeUrl, this.#secret, caller, message, options);
    // The client gets TIMED_OUT and repeats the query. A node that has ended also ends this gateway.
    const answer = await asked.catch(() => undefined);
    if (answer === undefined) listener.onAnswer(tag, Outcome.Unknown, NOTHING, 0);
    else listener.onAnswer(tag, answer.outcome, answer.bytes, answer.position);
  }
}
