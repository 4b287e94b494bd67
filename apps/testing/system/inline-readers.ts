import { EventThread, type EventThreadOptions } from "@lockstep/host/history/event-thread";
import { type ReaderThreadData, readWebhook } from "@lockstep/host/features/webhooks/webhook-reader";

/** The private members of `EventThread` by which it starts its thread and hears from it. */
interface Launcher {
  readonly options: EventThreadOptions;
  hear(word: object): void;
  launch(): { postMessage(word: { readonly kind: string }): void };
}

/**
 * Runs the readers of webhooks in the simulated process itself. They cannot read a simulated log, so their node must keep its
 * events in memory: it takes no snapshots.
 */
export function runReadersInline(): void {
  (EventThread.prototype as unknown as Launcher).launch = function (this: Launcher) {
    let isStopped = false;
    const tell = (word: object): void => void setImmediate(() => isStopped || this.hear(word));
    const reading = readWebhook(this.options.data() as ReaderThreadData, tell);
    return {
      postMessage(word) {
        isStopped ||= word.kind === "stop";
        void reading.then((hear) => setImmediate(() => isStopped || hear(word as never)));
      },
    };
  };
}
