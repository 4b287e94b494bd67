import { Usage } from "@lockstep/binance/requests/usage";
import type { FastifyReply } from "fastify";

/** Sets the headers by which clients pace themselves. */
export class UsageHeaders {
  readonly #usage = new Usage();

  addRequest(caller: string, reply: FastifyReply): void {
    reply.header("x-mbx-used-weight-1m", this.#usage.addRequest(caller));
  }

  addOrder(caller: string, reply: FastifyReply): void {
    const { in10s, inDay } = this.#usage.addOrder(caller);
    reply.header("x-mbx-order-count-10s", in10s);
    reply.header("x-mbx-order-count-1d", inDay);
  }
}
