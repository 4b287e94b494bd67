import { depthStream } from "@lockstep/binance/streams/book-streams";
import type { StreamOptions, StreamSource } from "@lockstep/binance/streams/polled-stream";

/** `depthStream` as a class. */
export class DepthStream implements StreamSource {
  readonly #stream: StreamSource;

  constructor(options: StreamOptions, intervalMs: number) {
    this.#stream = depthStream(options, intervalMs);
  }

  close(): void {
    this.#stream.close();
  }
}
