import type { LockstepApi } from "@lockstep/trading/client";
import type { EventCursor } from "@lockstep/gateway/cluster-port";
import { ChannelReader } from "@lockstep/gateway/events/channel-reader";
import type { GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";

type Channels = LockstepApi["channels"];

/** An event of a channel with its name. */
export type EventOf<Path extends keyof Channels> = {
  [Name in keyof Channels[Path]["events"] & string]: {
    readonly event: Name;
    readonly body: Channels[Path]["events"][Name];
    readonly position: number;
    readonly step: number;
    readonly timeUs: number;
  };
}[keyof Channels[Path]["events"] & string];

/** Receives the events of one key of a channel, from all logs that have some. */
export class ChannelFeed<Path extends keyof Channels> {
  readonly #readers: readonly ChannelReader[];

  /**
   * @param key empty for a channel without keys
   * @param onGap called when events are missing
   * @param from cursor after which it begins, for a key with one log; by default the present one
   */
  constructor(
    cluster: GatewayCluster,
    path: Path,
    key: number | "",
    read: (event: EventOf<Path>) => void,
    onGap: () => void = () => undefined,
    from?: EventCursor,
  ) {
    const channel = cluster.catalog.channel(path)!;
    this.#readers = cluster.logsOf(channel, String(key)).map(({ hub }) => {
      const reader: ChannelReader = new ChannelReader(hub, channel, String(key), {
        isPrompt: true,
        isReady: true,
        take(events, after) {
          const each = events.after(after);
          for (const { event, body, position, step, timeUs } of each) {
            read({ event, body, position, step, timeUs } as EventOf<Path>);
          }
          return each.at(-1)!;
        },
        onGap() {
          reader.goOn(hub.cursorOf(channel));
          onGap();
        },
      });
      reader.resume(from ?? reader.reached);
      return reader;
    });
  }

  /** Place in the first log up to which events were read. */
  get cursor(): EventCursor {
    return this.#readers[0]!.reached;
  }

  close(): void {
    for (const reader of this.#readers) reader.close();
  }
}

/**
 * Reads the past events of a channel, and those that arrive meanwhile.
 *
 * @param key empty for a channel without keys
 * @param position in the log from which on events are wanted
 * @param lastPosition Infinity to read all that the node has applied, also what this gateway has not received yet
 * @returns resolves when all events that are still available were read
 */
export async function readPast(
  cluster: GatewayCluster,
  path: keyof Channels,
  key: number | "",
  position: number,
  read: (event: never) => void,
  lastPosition?: number,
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
            lastPosition,
            onEvent: ({ event, body }) => read({ event, body } as never),
            onGap: resolve, // Without a history, the oldest events are lost.
            onCaughtUp: resolve,
          },
        );
      }),
  );
  await Promise.all(reading);
}
