import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { Agent, type IncomingMessage, request } from "node:http";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import { pause } from "@lockstep/test-kit/until";
import { type Key, signedHeaders } from "../../../trading/test/balanced-trading.ts";
import type { Kubelet } from "./kubelet.ts";

const CLIENTS = 4;
const THINK_SECONDS = 0.25;

/**
 * Clients that deposit and read through the chart's service. As with kube-proxy, a new connection goes to a ready pod, and
 * an open one stays with its pod. No request is sent twice, so that each failure shows.
 */
export class ServiceClients {
  requests = 0;
  deposits = 0;
  longestMs = 0;
  private connections = 0;

  constructor(
    private readonly kubelet: Kubelet,
    private readonly key: Key,
  ) {}

  async openAccount(): Promise<void> {
    await this.send("create-asset", { code: "EUR", decimals: 0 });
    await this.send("open-account", { ownerPrincipalId: 1 });
  }

  async balance(agent?: Agent): Promise<number> {
    const { balances } = (await this.send("balances?accountId=1", undefined, agent)) as {
      balances: { free: number }[];
    };
    return balances[0].free;
  }

  /** Sends requests until the work is done. @throws Error for a request that fails */
  async during(work: () => Promise<void>): Promise<void> {
    let isDone = false;
    this.requests = this.longestMs = 0;
    const clients = Array.from({ length: CLIENTS }, async () => {
      const agent = this.agent(true);
      for (; !isDone; await pause(THINK_SECONDS)) {
        await this.send("deposit", { accountId: 1, assetId: 1, amount: 1 }, agent);
        this.deposits++;
        await this.balance(agent);
      }
      agent.destroy();
    });
    await Promise.all([work().finally(() => (isDone = true)), ...clients]);
  }

  private agent(keepAlive: boolean): Agent {
    return Object.assign(new Agent({ keepAlive }), {
      createConnection: () => {
        const ready = this.kubelet.pods.filter(({ isReady }) => isReady);
        return connect(8080, ready[this.connections++ % ready.length].address);
      },
    });
  }

  private async send(name: string, fields?: object, agent = this.agent(false)): Promise<unknown> {
    const path = `/v1/accounts/${name}`;
    const [method, body] = fields === undefined ? ["GET", ""] : ["POST", JSON.stringify(fields)];
    const own =
      fields === undefined ? {} : { "content-type": "application/json", "idempotency-key": randomUUID() };
    const headers = signedHeaders(this.key, path, { method, body, headers: own });
    const beganMs = performance.now();
    const [response] = (await once(request({ path, method, headers, agent }).end(body), "response")) as [
      IncomingMessage,
    ];
    const answer = await text(response);
    if (response.statusCode !== 200) throw new Error(`${path}: ${answer}`);
    this.requests++;
    this.longestMs = Math.max(this.longestMs, Math.round(performance.now() - beganMs));
    return JSON.parse(answer);
  }
}
