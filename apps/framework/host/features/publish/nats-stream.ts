import { PersonalMessages } from "@lockstep/cluster/personal/personal-messages";
import { StoredKeys } from "@lockstep/cluster/personal/stored-keys";
import type { Application } from "../../application.ts";
import type { EventStream } from "./event-publisher.ts";
import { JetStream } from "./jet-stream.ts";
import { parseStreamAddress } from "./stream-address.ts";
import { revealedMessage, streamMessageOf } from "./stream-message.ts";

export interface NatsStreamOptions {
  readonly address: string;
  readonly clusterId: number;
  /** The node's data directory, which has the keys of personal data. */
  readonly directory: string;
  readonly notice: (text: string) => void;
}

/** Writes events to JetStream as JSON. It connects at the first request, which reports servers that are down. */
export function natsStreamOf(
  { protocols }: Pick<Application, "protocols">,
  options: NatsStreamOptions,
): EventStream {
  const { address, clusterId, directory, notice } = options;
  const logger = { info: () => {}, warn: (_facts: object, text: string) => notice(text) };
  const keys = new StoredKeys(directory);
  const personal = new PersonalMessages(protocols.map(({ contract }) => contract));
  let stream: JetStream | undefined;
  return {
    batchMax: 256,
    async end() {
      stream ??= await JetStream.open(parseStreamAddress(address), clusterId, logger);
      return stream.end();
    },
    append(events, afterSequence) {
      keys.refresh();
      const messages = events.map((event) => streamMessageOf(event, String(clusterId)));
      const plain = messages.map((message) => revealedMessage(message, personal, keys.reveal));
      return stream!.append(plain, afterSequence);
    },
    close: async () => stream?.close(),
  };
}
