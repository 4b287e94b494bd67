import { readFileSync } from "node:fs";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { join } from "node:path";
import { createServer as createTlsServer } from "node:tls";
import type { OpenLink } from "@lockstep/gateway/client/requests/connection";
import { Connection } from "./session/connection.ts";

export interface AcceptorOptions {
  /** Gateways of the cluster: `http://host:port`. */
  readonly urls: readonly string[];
  /** Reaches the first of them, if that is in this process. */
  readonly openLocalLink?: OpenLink | undefined;
  readonly host: string;
  /** 0 for any free port. */
  readonly port: number;
  /** CompID of the gateway. */
  readonly compId?: string | undefined;
  /** Directory with certificate.pem and key.pem; undefined for connections without TLS. */
  readonly tls?: string | undefined;
  /** True to send fields that FIX 4.4 lacks to clients that do not ask for them. */
  readonly privateTags?: boolean | undefined;
  /** Time at which all sessions end and their numbers begin anew, in milliseconds after midnight UTC. */
  readonly resetTime?: number | undefined;
  readonly logger: AcceptorLogger;
}

export interface AcceptorLogger {
  info(facts: object, message: string): void;
  warn(facts: object, message: string): void;
}

export const COMP_ID = "LOCKSTEP";
const CONNECTIONS_MAX = 1_000;

/** Listens for FIX clients. Each gets a link of its own to a node, with its own key. */
export class Acceptor {
  readonly port: number;
  readonly #server: Server;
  readonly #connections: ReadonlySet<Connection>;

  private constructor(server: Server, connections: ReadonlySet<Connection>) {
    this.port = (server.address() as AddressInfo).port;
    this.#server = server;
    this.#connections = connections;
  }

  static async open({ host, port, compId = COMP_ID, tls, ...shared }: AcceptorOptions): Promise<Acceptor> {
    const connections = new Set<Connection>();
    const accept = (socket: Socket): void => {
      const connection = new Connection({ ...shared, socket, compId });
      connections.add(connection);
      socket.once("close", () => connections.delete(connection));
    };
    const server =
      tls === undefined
        ? createServer(accept)
        : createTlsServer(
            { cert: readFileSync(join(tls, "certificate.pem")), key: readFileSync(join(tls, "key.pem")) },
            accept,
          );
    server.maxConnections = CONNECTIONS_MAX;
    await new Promise<void>((resolve, reject) => {
      server.once("error", reject);
      server.listen(port, host, resolve);
    });
    return new Acceptor(server, connections);
  }

  /** Logs all clients out. */
  async close(): Promise<void> {
    this.#server.close();
    await Promise.all([...this.#connections].map((connection) => connection.end("the gateway stops")));
  }
}
