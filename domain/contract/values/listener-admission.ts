import { ConnectionTable } from "./connection-table.ts";

interface Remote {
  readonly remoteAddress?: string | undefined;
  readonly remotePort?: number | undefined;
}

/** The part of a socket of node:net that admission uses. */
interface Socket extends Remote {
  once(event: "close", listener: () => void): unknown;
  destroy(): unknown;
}

interface Server {
  on(event: "connection", listener: (socket: Socket) => void): unknown;
}

/** Applies a `ConnectionTable` to a listening port. It knows a connection by its remote end, which a TLS socket shares with its TCP socket. */
export class ListenerAdmission {
  private readonly table: ConnectionTable<Socket>;
  private readonly byRemote = new Map<string, Socket>();

  constructor(max: number, anonymousMax: number = max) {
    this.table = new ConnectionTable(max, (socket) => socket.destroy(), anonymousMax);
  }

  /** Admits the connections of a server, ahead of any TLS handshake. */
  guard(server: Server): void {
    server.on("connection", (socket: Socket) => this.add(socket));
  }

  /** @returns false if the socket was closed, because authenticated connections fill the port */
  add(socket: Socket): boolean {
    const remote = remoteOf(socket);
    if (!this.table.add(socket, socket.remoteAddress ?? "")) return false;
    this.byRemote.set(remote, socket);
    socket.once("close", () => {
      this.table.delete(socket);
      if (this.byRemote.get(remote) === socket) this.byRemote.delete(remote);
    });
    return true;
  }

  /** Protects a connection from eviction. */
  authenticate(remote: Remote): void {
    const socket = this.byRemote.get(remoteOf(remote));
    if (socket !== undefined) this.table.authenticate(socket);
  }
}

function remoteOf({ remoteAddress, remotePort }: Remote): string {
  return `${remoteAddress}:${remotePort}`;
}
