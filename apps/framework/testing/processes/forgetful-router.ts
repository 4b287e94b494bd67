import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";

/** A router before a port of this machine. A connection that it has forgotten carries nothing more, and is not closed. */
export class ForgetfulRouter {
  connectionCount = 0;
  /** Called when a client has sent bytes, before they go on. Connections and their writes count from 1. */
  onWrite: (connection: number, write: number) => void = () => {};
  readonly #sockets = new Set<Socket>();
  readonly #server: Server;
  #forgottenCount = 0;

  private constructor(targetPort: number) {
    this.#server = createServer({ allowHalfOpen: true, noDelay: true }, (near) =>
      this.#join(near, targetPort),
    );
  }

  static async start(targetPort: number): Promise<ForgetfulRouter> {
    const router = new ForgetfulRouter(targetPort);
    await once(router.#server.listen(0, "127.0.0.1"), "listening");
    return router;
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  /** Forgets all connections so far. New ones work. */
  forget(): void {
    this.#forgottenCount = this.connectionCount;
  }

  close(): void {
    this.#server.close();
    for (const socket of this.#sockets) {
      socket.destroy();
    }
  }

  #join(near: Socket, port: number): void {
    const far = connect({ host: "127.0.0.1", port, noDelay: true });
    const number = ++this.connectionCount;
    const isKnown = (): boolean => number > this.#forgottenCount;
    let writeCount = 0;
    near.on("data", () => this.onWrite(number, ++writeCount));
    for (const [from, to] of [
      [near, far],
      [far, near],
    ] as const) {
      this.#sockets.add(from);
      from.on("data", (bytes) => isKnown() && to.write(bytes));
      from.on("end", () => isKnown() && to.end());
      from.on("error", () => isKnown() && to.destroy()); // The other side learns of it.
    }
  }
}
