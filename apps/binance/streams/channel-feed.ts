import type { LockstepApi } from "@lockstep/trading/client";
import type { ChannelEntry } from "@lockstep/gateway/catalog";
import type { EventCursor } from "@lockstep/gateway/cluster-port";
import type { EventHub } from "@lockstep/gateway/events/event-hub";
import type { ChannelListener } from "@lockstep/gateway/events/event-stream";
import type { GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import type { RecentEvents } from "@lockstep/gateway/events/recent-events";

type Channels = LockstepApi["channels"];

/** An event of a channel with its name. */
export type EventOf<Path extends keyof Channels> = {
  [Name in keyof Channels[Path]["events"] & string]: {
    readonly event: Name;
    readonly body: Channels[Path]["events"][Name];
    readonly position: number;
    readonly step: number;
  };
}[keyof Channels[Path]["events"] & string];

/** Receives the events of one key of a channel, from all logs that have some. */
export class ChannelFeed<Path extends keyof Channels> {
  readonly #feeds: readonly LogFeed<Path>[];

  /**
   * @param key empty for a channel without keys
   * @param onGap called when events are missing
   */
  constructor(
    cluster: GatewayCluster,
    path: Path,
    key: number | "",
    read: (event: EventOf<Path>) => void,
    onGap: () => void = () => undefined,
  ) {
    const channel = cluster.catalog.channel(path)!;
    const logs = cluster.logsOf(channel, String(key));
    this.#feeds = logs.map(({ hub }) => new LogFeed(hub, channel, String(key), read, onGap));
  }

  /** Place in the first log up to which events were read. */
  get cursor(): EventCursor {
    return this.#feeds[0]!.cursor;
  }

  close(): void {
    for (const feed of this.#feeds) feed.close();
  }
}

/**
 * Reads the past events of a channel, and those that arrive meanwhile.
 *
 * @param key empty for a channel without keys
 * @param position in the log from which on events are wanted
 * @returns resolves when all events that are still available were read
 */
export async function readPast(
  cluster: GatewayCluster,
  path: keyof Channels,
  key: number | "",
  position: number,
  read: (event: never) => void,
): Promise<void> {
  const channel = cluster.catalog.channel(path)!;
  const reading = cluster.logsOf(channel, String(key)).map(
    ({ hub }) =>
      new Promise<void>((resolve) => {
        hub.catchUp(
          channel,
          String(key),
          { position, step: 0 },
          {
            onEvent: ({ content }) => read(JSON.parse(`{${content}}`) as never),
            onGap: resolve, // Without a history, the oldest events are lost.
            onCaughtUp: resolve,
          },
        );
      }),
  );
  await Promise.all(reading);
}

class LogFeed<Path extends keyof Channels> implements ChannelListener {
  readonly isPrompt = true;
  cursor: EventCursor;
  readonly #hub: EventHub;
  readonly #channel: ChannelEntry;
  readonly #key: string;
  readonly #events: RecentEvents;
  readonly #read: (event: EventOf<Path>) => void;
  readonly #onGap: () => void;

  constructor(
    hub: EventHub,
    channel: ChannelEntry,
    key: string,
    read: (event: EventOf<Path>) => void,
    onGap: () => void,
  ) {
    this.#hub = hub;
    this.#channel = channel;
    this.#key = key;
    this.#read = read;
    this.#onGap = onGap;
    this.#events = hub.listen(channel, key, this);
    this.cursor = hub.cursorOf(channel);
  }

  onEvent(): void {
    for (const { content, position, step } of this.#events.after(this.cursor)) {
      this.cursor = { position, step };
      const { event, body } = JSON.parse(`{${content}}`) as EventOf<Path>;
      this.#read({ event, body, position, step } as EventOf<Path>);
    }
  }

  onGap(): void {
    this.cursor = this.#hub.cursorOf(this.#channel);
    this.#onGap();
  }

  close(): void {
    this.#hub.unlisten(this.#channel, this.#key, this);
  }
}
