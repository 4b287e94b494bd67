import { Catalog } from "@lockstep/gateway/catalog";
import type { Application } from "../../application.ts";
import { EventIntake } from "../../history/event-intake.ts";
import type { FromTaker, TakerThreadData, ToTaker } from "../../history/thread-messages.ts";
import { type Batch, type ChannelChoice, ChannelReader } from "./channel-reader.ts";

export interface ReaderThreadData extends TakerThreadData {
  readonly choice: ChannelChoice;
}

export type FromReader = { readonly kind: "batch"; readonly batch: Batch };
export type ToReader =
  /** The log has the last batch. */
  | { readonly kind: "queued" }
  /** See `ChannelReader.wantedPosition`. */
  | { readonly kind: "savePlace"; readonly position: number };

/**
 * Reads one webhook's events, from memory or from the log. It knows no thread, so that the simulation can run it too.
 *
 * @param tell sends a message to the node
 * @returns the listener for the node's messages
 */
export async function readWebhook(
  data: ReaderThreadData,
  tell: (word: FromTaker | FromReader, memory?: ArrayBuffer[]) => void,
): Promise<(word: Exclude<ToTaker, { readonly kind: "stop" }> | ToReader) => void> {
  const { application } = (await import(data.application)) as { application: Application };
  const reader = new ChannelReader(new Catalog(application.protocols), data.choice);
  let onQueued = (): void => {};
  const queueBatches = async (): Promise<void> => {
    for (let batch = reader.nextBatch(); batch !== undefined; batch = reader.nextBatch()) {
      tell({ kind: "batch", batch });
      await new Promise<void>((resolve) => (onQueued = resolve));
    }
  };
  const intake = new EventIntake({ ...data, application, taker: reader, tell, onTaken: queueBatches });
  intake.begin();
  return (word) => {
    if (word.kind === "queued") return onQueued();
    if (word.kind !== "savePlace") return void intake.hear(word);
    if (word.position === reader.wantedPosition) return;
    reader.wantedPosition = word.position;
    void intake.moveTaker(queueBatches);
  };
}
