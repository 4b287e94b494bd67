import { readFileSync } from "node:fs";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { join } from "node:path";
import { createServer as createTlsServer } from "node:tls";
import { ListenerAdmission } from "@lockstep/domain/contract/values/listener-admission";
import type { OpenLink } from "@lockstep/gateway/client/requests/connection";
import { defaultLimits } from "@lockstep/gateway/limits";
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
/** A quarter of the HTTP port's connections is an eighth of the open file limit. */
const CONNECTIONS_MAX = Math.min(1_000, Math.ceil(defaultLimits.connectionsMax / 4));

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
    const admission = new ListenerAdmission(CONNECTIONS_MAX);
    const accept = (socket: Socket): void => {
      const onLogon = (): void => admission.authenticate(socket);
      const connection = new Connection({ ...shared, socket, compId, onLogon });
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
    admission.guard(server);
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
