import { jetstreamManager } from "@nats-io/jetstream";
import { connect } from "@nats-io/transport-node";
import { natsMissing, NatsServers } from "@lockstep/test-kit/processes/nats-servers";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { OutputBuffer, RecordStamp } from "@lockstep/cluster/state-machine/tables/outputs";
import { LAST_STEP } from "@lockstep/cluster/history/history";
import type { Catalog } from "@lockstep/gateway/catalog";
import { expect, onTestFinished, test } from "vitest";
import {
  EventPublisher,
  type EventPublisherOptions,
  type EventStream,
  OtherWriterError,
  type StreamEnd,
  type TakenEvent,
  StreamShrankError,
} from "../features/publish/event-publisher.ts";
import { natsStreamOf } from "../features/publish/nats-stream.ts";
import { type StreamMessage, streamMessageOf } from "../features/publish/stream-message.ts";
import { parseStreamAddress } from "../features/publish/stream-address.ts";

/** Catalog in which every event belongs to the channel `clock.ticks`. */
const catalog = {
  eventAt: () => ({ name: "tick", channel: { path: "clock.ticks" }, readKey: () => "", toJson: () => ({}) }),
} as unknown as Catalog;

/** Loses answers, and sometimes messages before that, in a fixed pattern. */
class UnreliableStream implements EventStream {
  readonly messages: StreamMessage[] = [];
  readonly batchMax = 256;
  private count = 0;

  end(): Promise<StreamEnd> {
    if (++this.count % 5 === 0) throw new Error("no answer");
    return Promise.resolve({ sequence: this.messages.length, last: this.messages.at(-1) });
  }

  append(events: readonly TakenEvent[], afterSequence: number): Promise<void> {
    const messages = events.map((event) => streamMessageOf(event, "1"));
    if (afterSequence !== this.messages.length) throw new OtherWriterError();
    const isCut = ++this.count % 3 === 0;
    this.messages.push(...messages.slice(0, isCut ? Math.ceil(messages.length / 2) : messages.length));
    if (isCut || this.count % 4 === 0) throw new Error("the connection broke");
    return Promise.resolve();
  }
}

const stamp = new RecordStamp();
const output = new OutputBuffer(stamp);

/** Passes two events for each position. */
function take(publisher: EventPublisher, from: number, through: number, timeUs = 1): void {
  output.clear();
  for (let position = from; position <= through; position++) {
    stamp.at(position);
    output.claim(16);
    output.claim(16);
  }
  const records = output.bytes.slice(0, output.end);
  publisher.take({
    after: { position: from - 1, step: LAST_STEP },
    records,
    times: [through, timeUs],
    through: { position: through, step: LAST_STEP },
  });
}

async function openOn(
  stream: EventStream,
  more: Partial<EventPublisherOptions> = {},
): Promise<EventPublisher> {
  const publisher = new EventPublisher({
    stream,
    catalog,
    place: { position: 0, step: LAST_STEP },
    notice: () => {},
    wait: () => Promise.resolve(),
    ...more,
  });
  await publisher.begin();
  return publisher;
}

test("a new cluster's events follow those of an earlier one, though its places begin anew", async () => {
  const stream = new UnreliableStream();
  const earlier = await openOn(stream);
  take(earlier, 1, 50, 1_000);
  await earlier.flush();
  const begun = await openOn(stream);
  take(begun, 1, 20, 2_000);
  await begun.flush();
  take(begun, 21, 60, 3_000);
  await begun.flush();
  const positions = stream.messages.filter((_, at) => at % 2 === 0).map(({ position }) => position);
  const count = (through: number): number[] => Array.from({ length: through }, (_, at) => at + 1);
  expect(positions).toEqual([...count(50), ...count(60)]);
});

test.skipIf(natsMissing !== undefined)(
  "a restored cluster publishes its whole log behind that of the one before, under another id",
  async () => {
    onTestFinished(stopProcesses);
    const { address } = await NatsServers.start(1);
    for (const [clusterId, through] of [
      [1, 50],
      [7, 30],
      [7, 60], // A node that was restarted.
    ] as const) {
      const stream = natsStreamOf(
        { protocols: [] },
        { address: `${address}/ticks`, clusterId, directory: makeDirectory(), notice: () => {} },
      );
      const publisher = await openOn(stream);
      take(publisher, 1, 30, 1_000);
      take(publisher, 31, through, 2_000);
      await publisher.flush();
      await stream.close!();
    }
    const connection = await connect({ servers: new URL(address).host });
    const { streams } = await jetstreamManager(connection);
    const heard: string[] = [];
    for (let seq = 1; seq <= (await streams.info("ticks")).state.last_seq; seq++) {
      const { logId, place } = (await streams.getMessage("ticks", { seq }))!.json<Record<string, string>>();
      heard.push(`${logId}: ${place}`);
    }
    await connection.close();
    const all = (logId: number, through: number): string[] =>
      Array.from({ length: 2 * through }, (_, at) => `${logId}: ${Math.floor(at / 2) + 1}.${at % 2}`);
    expect(heard).toEqual([...all(1, 50), ...all(7, 60)]);
  },
);

test("each event is in the stream once and in order, whatever fails and whoever publishes, too", async () => {
  const stream = new UnreliableStream();
  const open = (): Promise<EventPublisher> => openOn(stream);
  const [one, other] = [await open(), await open()];
  for (let from = 1; from <= 5_000; from += 500) {
    take(one, from, from + 499);
    take(other, from, from + 499);
    await Promise.all([one.flush(), other.flush()]);
  }
  const late = await open(); // A node that was killed and starts again.
  late.beginAfter(3_999);
  take(late, 4_000, 6_000);
  await late.flush();
  const positions = stream.messages.map(({ position }) => position);
  expect(positions).toEqual(Array.from({ length: 12_000 }, (_, at) => Math.floor(at / 2) + 1));
  expect(JSON.parse(stream.messages[0].json)).toMatchObject({ channel: "clock.ticks", event: "tick" });
});

test("a stream's address has a server, and perhaps a name", () => {
  expect(parseStreamAddress("nats://127.0.0.1")).toEqual({
    server: "127.0.0.1:4222",
    isTls: false,
    stream: "lockstep",
  });
  expect(parseStreamAddress("tls://me:s%40fe@nats.example:4443/market")).toEqual({
    server: "nats.example:4443",
    isTls: true,
    stream: "market",
    user: "me",
    password: "s@fe",
  });
  for (const wrong of ["127.0.0.1:4222", "http://127.0.0.1", "nats://a/b.c", "nats:"]) {
    expect(() => parseStreamAddress(wrong)).toThrow("nats://127.0.0.1:4222/lockstep");
  }
});

test("a publisher refuses events that do not continue its own", async () => {
  const publisher = await openOn(new UnreliableStream());
  take(publisher, 1, 10);
  expect(() => take(publisher, 12, 20)).toThrow("assertion failed");
});

test("a node whose log lacks events lets another one publish them first", async () => {
  const stream = new UnreliableStream();
  const other = await openOn(stream);
  const late = new EventPublisher({
    stream,
    catalog,
    place: { position: 0, step: LAST_STEP },
    notice: () => {},
    wait() {
      take(other, other.cursor.position + 1, Math.min(50, other.cursor.position + 10));
      return other.flush();
    },
  });
  await late.waitForOthers(50);
  late.beginAfter(50);
  take(late, 51, 60);
  await late.flush();
  expect(new Set(stream.messages.map(({ position }) => position)).size).toBe(60);
});

test("a gap is passed only if the stream has its events, or an operator has accepted that very gap", async () => {
  const stream = new UnreliableStream();
  const other = await openOn(stream);
  take(other, 1, 20, 1_000);
  await other.flush();
  const refusal = async (
    position: number,
    timeUs: number,
    acceptedGapAfter?: number,
  ): Promise<string | undefined> =>
    (await openOn(stream, { acceptedGapAfter })).refuseGap({ position, timeUs }, "it is trimmed");

  expect(await refusal(19, 1_000)).toBeUndefined();
  expect(await refusal(20, 1_000)).toMatch(/--publish-skip-after 20$/); // The position may have had more events.
  expect(await refusal(30, 2_000, 19)).toMatch(/--publish-skip-after 20$/);
  expect(await refusal(30, 2_000, 20)).toBeUndefined();
  expect(await refusal(10, 2_000)).toMatch(/--publish-skip-after 0$/); // The stream ends with an earlier cluster's events.
});

test("events that the stream has lost are published again", async () => {
  const stream = new UnreliableStream();
  const running = await openOn(stream);
  take(running, 1, 20);
  await running.flush();
  const place = running.published;
  stream.messages.length = 15;
  take(running, 21, 30);
  await expect(running.flush()).rejects.toThrow(StreamShrankError);

  const again = await openOn(stream, { place });
  expect(again.cursor).toEqual({ position: 8, step: 0 });
  take(again, 8, 30);
  await again.flush();
  const positions = stream.messages.map(({ position }) => position);
  expect(positions).toEqual(Array.from({ length: 60 }, (_, at) => Math.floor(at / 2) + 1));
});

test("a stream of one log is filled from its own end, whatever the node has noted for another destination", async () => {
  const stream = Object.assign(new UnreliableStream(), { otherLogAdvice: "Rename it." });
  const first = await openOn(stream, { place: { position: 90, step: LAST_STEP } });
  expect(first.cursor.position).toBe(0);
  take(first, 1, 20);
  await first.flush();
  const second = await openOn(stream, { place: { position: 90, step: LAST_STEP, sequence: 3 } });
  expect(second.cursor).toEqual({ position: 20, step: 1 });
});

test("a node skips what others have published only after it has found one of its own events there", async () => {
  const stream = Object.assign(new UnreliableStream(), { otherLogAdvice: "Rename it." });
  const [writer, other] = [await openOn(stream), await openOn(stream)];
  take(writer, 1, 20);
  await writer.flush();
  expect(await other.skipPublished()).toBe(false);
  take(other, 1, 2);
  await other.flush();
  expect([await other.skipPublished(), other.cursor]).toEqual([true, { position: 20, step: 1 }]);
});
