import { type JetStreamClient, type JetStreamManager, jetstream, jetstreamManager } from "@nats-io/jetstream";
import { headers, type NatsConnection } from "@nats-io/transport-node";
import { codeOf } from "../jetstream/log-stream.ts";
import { closeNats, connectNats } from "../nats-connection.ts";
import { type EventStream, OtherWriterError, type StreamEnd, type StreamMessage } from "./event-publisher.ts";
import type { StreamAddress } from "./stream-address.ts";

const ID_HEADER = "Nats-Msg-Id";
const PLACE_HEADER = "Lockstep-Place";
const STREAM_NOT_FOUND = 10_059;
const NO_MESSAGE = 10_037;
const WRONG_SEQUENCE = new Set([10_071, 10_164]);

/** A stream of a NATS server, created if it is missing. */
export class JetStream implements EventStream {
  private readonly client: JetStreamClient;

  private constructor(
    private readonly stream: string,
    private readonly clusterId: number,
    private readonly connection: NatsConnection,
    private readonly manager: JetStreamManager,
  ) {
    this.client = jetstream(connection);
  }

  static async open(address: StreamAddress, clusterId: number): Promise<JetStream> {
    const { stream } = address;
    const connection = await connectNats({ ...address, servers: [address.server], name: "lockstep" });
    try {
      const manager = await jetstreamManager(connection);
      await manager.streams.info(stream).catch((error: unknown) => {
        if (codeOf(error) !== STREAM_NOT_FOUND) throw error;
        return manager.streams.add({ name: stream, subjects: [`${stream}.>`] });
      });
      return new JetStream(stream, clusterId, connection, manager);
    } catch (error) {
      await closeNats(connection);
      throw error;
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
    if (WRONG_SEQUENCE.has(codeOf(failed.reason))) throw new OtherWriterError();
    throw failed.reason;
  }

  close(): Promise<void> {
    return closeNats(this.connection);
  }
}
