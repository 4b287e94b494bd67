import type { Connection } from "@lockstep/cluster/transport/connection";

/** A connection that drops what is written. */
export class FakeConnection implements Connection {
  readonly peer = "a test";
  pendingBytes = 0;
  write(_bytes: Uint8Array): void {}
  flush(): void {}
  pause(): void {}
  resume(): void {}
  end(): void {}
  destroy(): void {}
}
