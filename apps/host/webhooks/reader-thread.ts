import { parentPort, workerData } from "node:worker_threads";
import { Catalog } from "@lockstep/gateway/catalog";
import type { Application } from "../application.ts";
import { EventIntake } from "../history/event-intake.ts";
import type { FromTaker, TakerThreadData, ToTaker } from "../history/thread-messages.ts";
import { type Batch, type ChannelChoice, ChannelReader } from "./channel-reader.ts";

/** Main module of the leader's thread that reads one webhook's events, from memory or from the log. */
export interface ReaderThreadData extends TakerThreadData {
  readonly choice: ChannelChoice;
}

export type FromReader = { readonly kind: "batch"; readonly batch: Batch };
/** The log has the last batch. */
export type ToReader = { readonly kind: "queued" };

const data = workerData as ReaderThreadData;
const port = parentPort!;
const { application } = (await import(data.application)) as { application: Application };
const tell = (word: FromTaker | FromReader, memory: ArrayBuffer[] = []): void =>
  port.postMessage(word, memory);
const reader = new ChannelReader(new Catalog(application.protocols), data.choice);
let onQueued = (): void => {};

const intake = new EventIntake({
  ...data,
  application,
  taker: reader,
  tell,
  async onTaken() {
    for (let batch = reader.nextBatch(); batch !== undefined; batch = reader.nextBatch()) {
      tell({ kind: "batch", batch });
      await new Promise<void>((resolve) => (onQueued = resolve));
    }
  },
});

port.on("message", (word: ToTaker | ToReader) => {
  if (word.kind === "stop") process.exit(); // Ends this thread only. Its progress is in the log.
  if (word.kind === "queued") onQueued();
  else void intake.hear(word);
});
intake.begin();
