/**
 * One end of a byte stream between a client and a node: a port. TCP and a pipe inside the process implement it; a
 * simulator adds its own.
 */
export interface Connection {
  /** Address of the other end, for display. */
  readonly peer: string;
  /** Bytes written and not yet taken over by the system. */
  readonly pendingBytes: number;
  /**
   * Adds bytes to what the next `flush` sends. The caller leaves them unchanged until `onWritten` gives them back, in
   * the order of the writes.
   */
  write(bytes: Uint8Array): void;
  /**
   * Sends the first `length` bytes at once, if that is cheaper than `write`; `onWritten` is not called for them.
   *
   * @returns how many of them are sent
   */
  writeDirectly?(bytes: Uint8Array, length: number): number;
  /** Sends the written bytes as one. */
  flush(): void;
  /** Reads nothing more until `resume`; bytes that were read already are still delivered. */
  pause(): void;
  resume(): void;
  /** Notes that the client has proven the secret. Until then, a full port may close the connection for a newer one. */
  authenticate?(): void;
  /** Sends the written bytes and closes. `onClose` is called later, not from within. */
  end(): void;
  /** Closes at once; bytes that were not sent are lost. `onClose` is called later, not from within. */
  destroy(): void;
}

/** Callbacks of a connection to its owner; never from within a call to it. */
export interface ConnectionListener {
  /** @param bytes valid during the call */
  onBytes(bytes: Uint8Array): void;
  /** Gives back bytes that are no longer needed. */
  onWritten(bytes: Uint8Array): void;
  /** Last callback of a connection. Written bytes are given back no more. */
  onClose(reason: string): void;
}

/** Takes the connections that clients open. */
export interface Acceptor {
  /** @param trusted true for a pipe inside the process: it need not prove a secret */
  accept(connection: Connection, trusted: boolean): ConnectionListener;
}

/** Opens connections. */
export interface Dialer {
  /**
   * @param endpoint `host:port`, or the dialer's own name of a node
   * @param onOpen called later and at most once, before any `onBytes`; a failure is an `onClose`
   */
  dial(endpoint: string, listener: ConnectionListener, onOpen: () => void): Connection;
}
