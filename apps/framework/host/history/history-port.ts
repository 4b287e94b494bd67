import type { HistoryFigures } from "@lockstep/cluster/client/admin-messages";
import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { encodeDone } from "@lockstep/cluster/state-machine/system-messages";

import {
  type AnswerListener,
  type Caller,
  type ClusterPort,
  type HistoryDelay,
  Outcome,
  type QueryOptions,
} from "@lockstep/domain/contract/cluster-port";
import type { PastEvents } from "@lockstep/gateway/events/past-events";
import { type Application, historySchemaIdsOf } from "../application.ts";
import { historyGuards } from "./history-guards.ts";
import type { HistoryQuestion, NodeHistory } from "./node-history.ts";
import { ownPages, readPages } from "./past-pages.ts";

/** Commands of which a history makes rows in a millisecond, on a busy machine. */
const COMMANDS_PER_MS = 200;
const NO_REASON = new Uint8Array(0);
const TEMPLATES = 65_536;
const REJECTED = 65_535;
/**
 * Query of no service. A node rejects it only after the leader has confirmed the read (Raft thesis, section 6.4), with
 * the position that the rows must reach. The node's own position does not do: it may be cut off, or behind.
 */
const READ_BARRIER = encodeDone();

/**
 * Adds this node's history to a cluster port. Queries for the past are answered from the history; everything else is
 * passed on.
 */
export function withHistory(
  port: ClusterClient,
  application: Application,
  history: NodeHistory,
): ClusterPort & Pick<ClusterClient, "report" | "stages"> & PastEvents {
  const schemaIds = historySchemaIdsOf(application);
  const guardOf = historyGuards(application);
  const remembered = rememberedBy(application);
  /** Asks the history, unless its last rows may be wrong, or it is so far behind that it cannot answer in time. */
  const askHistory: NodeHistory["ask"] = (question, onAnswer) => {
    if (port.status().isQuarantined) onAnswer(undefined, 0, "this node is in quarantine: use another");
    else if (isFarBehind(history.figures, question)) onAnswer(undefined, 0);
    else history.ask(question, onAnswer);
  };
  /** @param obstacle reason why the history was not asked at all */
  const refuse = (listener: AnswerListener, tag: number, obstacle: string | undefined): void => {
    if (obstacle !== undefined) return listener.onAnswer(tag, Outcome.Overloaded, Buffer.from(obstacle), 0);
    const { lag, position, timeUs } = history.figures;
    if (lag === 0) return listener.onAnswer(tag, Outcome.Unknown, NO_REASON, 0);
    const delay: HistoryDelay = {
      position,
      behindCommands: lag,
      ...(timeUs === undefined ? {} : { behindSeconds: secondsBetween(timeUs, port.status().clusterTimeUs) }),
    };
    listener.onAnswer(tag, Outcome.HistoryBehind, new TextEncoder().encode(JSON.stringify(delay)), 0);
  };
  /**
   * Asks the history after the service has replied that it no longer has the data. If the history lacks it too, the
   * service's rejection is the answer.
   */
  const remembering = (
    caller: Caller,
    message: Uint8Array,
    { timeoutMs }: QueryOptions,
    listener: AnswerListener,
    rejection: number,
  ): AnswerListener => ({
    onAnswer(tag, outcome, bytes, position) {
      const isForgotten = outcome === Outcome.Replied && isRejection(bytes, rejection);
      if (!isForgotten) return listener.onAnswer(tag, outcome, bytes, position);
      const refusal = bytes.slice();
      askHistory({ message, ...caller, minPosition: position, timeoutMs }, (reply, at, obstacle) => {
        if (reply === undefined) return refuse(listener, tag, obstacle);
        const isKnown = !isRejection(reply, rejection);
        listener.onAnswer(tag, outcome, isKnown ? reply : refusal, isKnown ? at : position);
      });
    },
  });
  const query: ClusterPort["query"] = (caller, message, options, listener, tag) => {
    const view = new DataView(message.buffer, message.byteOffset, message.byteLength);
    const schemaId = view.getUint16(4, true);
    if (!schemaIds.has(schemaId)) {
      const rejection = remembered.get(schemaId * TEMPLATES + view.getUint16(2, true));
      const whole =
        rejection === undefined || options.skipsHistory === true
          ? listener
          : remembering(caller, message.slice(), options, listener, rejection);
      return port.query(caller, message, options, whole, tag);
    }
    const { consistency, minPosition = 0, timeoutMs } = options;
    const ask = (position: number): void =>
      askHistory(
        { message: question, ...caller, minPosition: position, timeoutMs },
        (reply, at, obstacle) => {
          if (reply === undefined) refuse(listener, tag, obstacle);
          else listener.onAnswer(tag, Outcome.Replied, reply, at);
        },
      );
    const question = message.slice();
    const isLocal = consistency === "local";
    const guard = guardOf(view);
    if (guard === undefined && isLocal) return ask(minPosition);
    const listenToGuard: AnswerListener = {
      onAnswer(_tag, outcome, bytes, position) {
        const isRefused =
          outcome !== Outcome.Replied || (guard !== undefined && templateOf(bytes) === REJECTED);
        if (isRefused) listener.onAnswer(tag, outcome, bytes, position);
        else ask(isLocal ? minPosition : Math.max(minPosition, position));
      },
    };
    port.query(caller, guard ?? READ_BARRIER, options, listenToGuard, 0);
  };
  const readPast: PastEvents["readPast"] = (channel, key, after, listener) => {
    if (port.status().isQuarantined) return queueMicrotask(() => listener.onGap());
    const question = { channel: channel.path, key: Number(key) };
    readPages(ownPages(history, question, port.status().appliedPosition), after, listener);
  };
  return {
    submit: port.submit.bind(port),
    submitRun: port.submitRun.bind(port),
    subscribe: port.subscribe.bind(port),
    status: port.status.bind(port),
    report: port.report.bind(port),
    stages: port.stages.bind(port),
    stagesAt: (position) => port.stagesAt(position),
    query,
    readPast,
  };
}

/** Returns the rejections after which the history is asked, by schema id x 65,536 + template id of the query. */
export function rememberedBy({ protocols, projections = [] }: Application): Map<number, number> {
  const found = new Map<number, number>();
  for (const { query, rejection } of projections.flatMap(({ remembers = [] }) => remembers)) {
    const [service, name] = query.split(".");
    const protocol = protocols.find(({ contract }) => contract.name === service);
    const message = protocol?.named(name);
    if (message === undefined) {
      throw new RangeError(`a projection remembers ${query}: there is no such query`);
    }
    found.set(protocol!.contract.schemaId * TEMPLATES + message.templateId, rejection);
  }
  return found;
}

export function isRejection(bytes: Uint8Array, code: number): boolean {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  return view.getUint16(2, true) === REJECTED && view.getUint16(8, true) === code;
}

function templateOf(bytes: Uint8Array): number {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength).getUint16(2, true);
}

const secondsBetween = (fromUs: number, toUs: number): number =>
  Math.max(0, Math.ceil((toUs - fromUs) / 1_000_000));

/** @returns false until the history has reported how far it is */
function isFarBehind(
  { position, lag, timeUs }: HistoryFigures,
  { minPosition, timeoutMs }: HistoryQuestion,
): boolean {
  const missing = Math.min(minPosition - position, lag);
  return timeUs !== undefined && missing > timeoutMs * COMMANDS_PER_MS;
}
