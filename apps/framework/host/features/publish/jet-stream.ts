import type { Logger } from "@lockstep/cluster/node/ports";
import { type JetStreamClient, type JetStreamManager, jetstream, jetstreamManager } from "@nats-io/jetstream";
import { headers, type NatsConnection } from "@nats-io/transport-node";
import { codeOf, isWrongSequence, raiseReplicas, REPLICAS } from "../jetstream/log-stream.ts";
import { closeNats, connectNats, NatsServersError } from "../nats-connection.ts";
import { OtherWriterError, type StreamEnd } from "./event-publisher.ts";
import type { StreamAddress } from "./stream-address.ts";
import { lacksReplicas, openEventStream, warningsOf } from "./stream-creation.ts";
import type { StreamMessage } from "./stream-message.ts";

const ID_HEADER = "Nats-Msg-Id";
const PLACE_HEADER = "Lockstep-Place";
const NO_MESSAGE = 10_037;
const RAISE_MS = 5_000;

/** A stream on NATS servers, created if it is missing. */
export class JetStream {
  private readonly client: JetStreamClient;
  private raising: NodeJS.Timeout | undefined;

  private constructor(
    private readonly stream: string,
    private readonly clusterId: number,
    private readonly connection: NatsConnection,
    private readonly manager: JetStreamManager,
  ) {
    this.client = jetstream(connection);
  }

  /** @throws NatsServersError; CodedError NATS_LOGIN */
  static async open(
    address: StreamAddress,
    clusterId: number,
    logger?: Pick<Logger, "info" | "warn">,
  ): Promise<JetStream> {
    const { stream, server, otherServers = [] } = address;
    const servers = [server, ...otherServers];
    const connection = await connectNats({ ...address, servers, name: "lockstep", use: "publish", logger });
    try {
      const isClustered = connection.info?.cluster !== undefined;
      const manager = await jetstreamManager(connection);
      const config = await openEventStream(connection, manager, stream);
      for (const text of warningsOf(config, isClustered)) logger?.warn({}, text);
      const opened = new JetStream(stream, clusterId, connection, manager);
      if (isClustered && lacksReplicas(config)) opened.raiseReplicasSoon(logger);
      return opened;
    } catch (error) {
      await closeNats(connection);
      throw new NatsServersError(servers, error);
    }
  }

  async end(): Promise<StreamEnd> {
    const { state } = await this.manager.streams.info(this.stream);
    const sequence = state.last_seq;
    if (state.messages === 0) return { sequence, last: undefined };
    const last = await this.manager.streams
      .getMessage(this.stream, { seq: sequence })
      .catch((error: unknown) => {
        if (codeOf(error) === NO_MESSAGE) return null;
        throw error;
      });
    const place = last?.header.get(PLACE_HEADER);
    const isOwn = last?.header.get(ID_HEADER).startsWith(`${this.clusterId}-`) === true;
    if (!place || !isOwn) return { sequence, last: undefined };
    const [position, step] = place.split(".").map(Number) as [number, number];
    const { timeUs } = last!.json<{ readonly timeUs: number }>();
    return { sequence, last: { position, step, timeUs } };
  }

  async append(messages: readonly StreamMessage[], afterSequence: number): Promise<void> {
    const sent = messages.map(({ subject, json, position, step, timeUs }, at) => {
      const place = `${position}.${step}`;
      const header = headers();
      // The servers drop a message whose id they have seen. The time is part of the id, because places begin again in a
      // new cluster.
      header.set(ID_HEADER, `${this.clusterId}-${place}-${timeUs}`);
      header.set("Nats-Expected-Last-Sequence", `${afterSequence + at}`);
      header.set(PLACE_HEADER, place);
      return this.client.publish(`${this.stream}.${subject}`, json, { headers: header });
    });
    const failed = (await Promise.allSettled(sent)).find(({ status }) => status === "rejected");
    if (failed?.status !== "rejected") return;
    if (isWrongSequence(failed.reason)) throw new OtherWriterError();
    throw failed.reason;
  }

  close(): Promise<void> {
    clearInterval(this.raising);
    return closeNats(this.connection);
  }

  /** Adds replicas when the missing servers appear. */
  private raiseReplicasSoon(logger: Pick<Logger, "warn"> | undefined): void {
    const raise = async (): Promise<void> => {
      try {
        if ((await raiseReplicas(this.manager, this.stream)) >= REPLICAS) clearInterval(this.raising);
      } catch (error) {
        logger?.warn({}, `could not add replicas to the stream ${this.stream}: ${String(error)}; retrying`);
      }
    };
    this.raising = setInterval(() => void raise(), RAISE_MS).unref();
  }
}
