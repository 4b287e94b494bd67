import {
  connect,
  createServer,
  type OnReadOpts,
  type Server,
  Socket,
  type SocketConstructorOpts,
} from "node:net";
import { limits } from "../limits.ts";
import type { Acceptor, Connection, ConnectionListener, Dialer } from "./connection.ts";
import { writeDirectly } from "./direct-write.ts";
import { ListenerAdmission } from "@lockstep/domain/contract/values/listener-admission";
import { readFileSync } from "node:fs";

/** Address without a server, so that dialling an invalid endpoint fails like any other attempt. */
const NOWHERE = { host: "127.0.0.1", port: 0 };
const NOBODY: ConnectionListener = { onBytes: () => {}, onWritten: () => {}, onClose: () => {} };
/** Memory for the next read of any socket: its bytes are handled before the next read. */
const readBuffer = new Uint8Array(262_144);
const DIAL_TIMEOUT_MS = 5_000;
/** Silence after which the system probes the other end: a machine that lost its power or its network closes nothing. */
const KEEP_ALIVE_MS = 60_000;

class TcpConnection implements Connection {
  listener: ConnectionListener = NOBODY;
  pendingBytes = 0;
  private corked = false;

  constructor(
    private readonly socket: Socket,
    readonly peer: string,
    private readonly admission?: ListenerAdmission,
  ) {
    let reason = "closed by the other end";
    socket.setNoDelay(true);
    socket.setKeepAlive(true, KEEP_ALIVE_MS);
    socket.on("error", (error: NodeJS.ErrnoException) => (reason = error.code ?? error.message));
    socket.on("close", () => this.listener.onClose(reason));
  }

  write(bytes: Uint8Array): void {
    if (this.socket.destroyed || this.socket.writableEnded) return;
    if (!this.corked) {
      this.corked = true;
      this.socket.cork();
    }
    this.pendingBytes += bytes.byteLength;
    this.socket.write(bytes, (error) => {
      this.pendingBytes -= bytes.byteLength;
      if (error === null || error === undefined) this.listener.onWritten(bytes);
    });
  }

  writeDirectly(bytes: Uint8Array, length: number): number {
    return writeDirectly(this.socket, bytes, length);
  }

  flush(): void {
    if (!this.corked) return;
    this.corked = false;
    this.socket.uncork();
  }

  pause(): void {
    this.socket.pause();
  }

  resume(): void {
    this.socket.resume();
  }

  authenticate(): void {
    this.admission?.authenticate(this.socket);
  }

  end(): void {
    this.flush();
    this.socket.end();
    // A peer that does not read the last bytes, or goes on writing, does not keep the socket open for ever.
    const giveUp = setTimeout(() => this.socket.destroy(), DIAL_TIMEOUT_MS);
    giveUp.unref();
    this.socket.once("close", () => clearTimeout(giveUp));
  }

  destroy(): void {
    this.socket.destroy();
  }
}

/** Listens for clients of the native protocol. */
export class TcpListener {
  private readonly sockets = new Set<Socket>();

  private constructor(private readonly server: Server) {}

  /**
   * @param address `host:port`; port 0 takes a free one
   * @throws the system's error when the address is in use or not of this machine
   */
  static async open(address: string, acceptor: Acceptor): Promise<TcpListener> {
    const { host, port } = parseAddress(address);
    const server = createServer({ pauseOnConnect: true });
    // The log, snapshots and the gateway need files too: silent connections must not take the last one.
    const admission = new ListenerAdmission(
      Math.min(limits.connectionsMax, Math.ceil(openFilesMax() / 4)),
      Math.min(limits.connectionsUnprovenMax, Math.ceil(openFilesMax() / 16)),
    );
    const listener = new TcpListener(server);
    server.on("connection", (accepted) => {
      const socket = withReadBuffer(accepted, (bytes) => connection.listener.onBytes(bytes));
      if (!admission.add(socket)) return;
      listener.sockets.add(socket);
      socket.on("close", () => listener.sockets.delete(socket));
      const connection = new TcpConnection(socket, `${socket.remoteAddress}:${socket.remotePort}`, admission);
      connection.listener = acceptor.accept(connection, false);
    });
    await new Promise<void>((resolve, reject) => {
      server.once("error", reject);
      server.listen(port, host, () => {
        server.off("error", reject);
        resolve();
      });
    });
    return listener;
  }

  /** Address of the port, with the number that was taken. */
  get address(): string {
    const bound = this.server.address();
    if (bound === null || typeof bound === "string") return "";
    return bound.family === "IPv6" ? `[${bound.address}]:${bound.port}` : `${bound.address}:${bound.port}`;
  }

  /** Takes no more connections; open ones stay. */
  stopAccepting(): void {
    this.server.close();
  }

  /** Closes everything at once. */
  async close(): Promise<void> {
    const closed = new Promise<void>((resolve) => {
      if (this.server.listening) this.server.close(() => resolve());
      else resolve();
    });
    for (const socket of this.sockets) socket.destroy();
    await closed;
  }
}

/** Dials nodes by `host:port`. */
export class TcpDialer implements Dialer {
  dial(endpoint: string, listener: ConnectionListener, onOpen: () => void): Connection {
    // The endpoint may come from another node, which names the leader's address.
    const { host, port } = isAddress(endpoint) ? parseAddress(endpoint) : NOWHERE;
    const socket = connect({ host, port, onread: readInto((bytes) => connection.listener.onBytes(bytes)) });
    const connection = new TcpConnection(socket, endpoint);
    connection.listener = listener;
    socket.setTimeout(DIAL_TIMEOUT_MS, () => socket.destroy(new Error(`no answer in ${DIAL_TIMEOUT_MS} ms`)));
    socket.once("connect", () => {
      socket.setTimeout(0);
      onOpen();
    });
    return connection;
  }
}

function readInto(onBytes: (bytes: Uint8Array) => void): OnReadOpts {
  const callback = (size: number): boolean => {
    onBytes(readBuffer.subarray(0, size));
    return true;
  };
  return { buffer: readBuffer, callback };
}

/**
 * Makes a socket that reads into `readBuffer` of an accepted one that has read nothing yet. Node has the option for
 * dialled sockets only. Others get new memory for each read, and collecting it takes a tenth of a busy node's time.
 */
function withReadBuffer(accepted: Socket, onBytes: (bytes: Uint8Array) => void): Socket {
  const { _handle: handle, _server: server } = accepted as Socket & { _handle?: object; _server?: Server };
  if (handle === undefined) return accepted.on("data", onBytes); // A simulated socket is only a stream.
  const socket = new Socket({ handle, onread: readInto(onBytes) } as SocketConstructorOpts);
  // The server counts its open connections by the sockets that name it.
  Object.assign(socket, { _server: server });
  Object.assign(accepted, { _handle: null, _server: null });
  return socket;
}

/** True if `parseAddress` can read the address. */
export function isAddress(address: string): boolean {
  try {
    parseAddress(address);
    return true;
  } catch {
    return false; // Parsing is the test.
  }
}

/** @throws RangeError when the address is not `host:port`, `[v6]:port` or `:port` */
export function parseAddress(address: string): { host: string; port: number } {
  const match = /^(?:\[([^\]]+)\]|([^:]*)):(\d{1,5})$/.exec(address);
  const port = Number(match?.[3]);
  if (match === null || port > 65_535) {
    throw new RangeError(`"${address}" is not an address: write host:port, such as 127.0.0.1:9001`);
  }
  return { host: match[1] ?? (match[2] || "127.0.0.1"), port };
}

/** Reads how many files and connections this process may have open; Infinity where the system does not report it. */
export function openFilesMax(): number {
  try {
    const [, count] = /^Max open files +(\d+)/m.exec(readFileSync("/proc/self/limits", "utf8")) ?? [];
    return Number(count ?? Infinity);
  } catch {
    return Infinity; // Only Linux has the file.
  }
}
