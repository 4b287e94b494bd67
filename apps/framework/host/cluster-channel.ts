import { createHash } from "node:crypto";
import type { Protocol } from "@lockstep/domain/contract/protocol";
import type { ClientChannel } from "@lockstep/domain/contract/service";
import {
  type Caller,
  type ClusterPort,
  Outcome,
  type SubmitOptions,
} from "@lockstep/domain/contract/cluster-port";

/** The cluster did not answer with a reply or a rejection. */
export class ClusterRequestError extends Error {
  override readonly name = "ClusterRequestError";

  constructor(
    readonly code: string,
    reason: string,
  ) {
    super(reason === "" ? code : `${code}: ${reason}`);
  }
}

export interface ClusterChannelOptions {
  readonly port: ClusterPort;
  readonly caller: Caller;
  readonly protocols: readonly Protocol[];
  readonly timeoutMs: number;
  /**
   * Makes a script of commands safe to repeat after an interruption: its nth command gets the idempotency key "prefix
   * n", so that a command that was applied before is answered and not applied again.
   */
  readonly idempotencyPrefix?: string;
}

/** Connects a contract's typed client to a cluster: `new AuctionClient(new ClusterChannel(…))`. */
export class ClusterChannel implements ClientChannel {
  private commandCount = 0;
  /** Position at which the last command was applied, or which the last query saw. */
  lastPosition = 0;

  constructor(private readonly options: ClusterChannelOptions) {}

  /** @throws ClusterRequestError (as a rejection of the promise) when the service gives no answer */
  request(schemaId: number, message: Uint8Array): Promise<Uint8Array> {
    const { port, caller, timeoutMs } = this.options;
    return new Promise((resolve, reject) => {
      const listener = {
        onAnswer: (_tag: number, outcome: Outcome, bytes: Uint8Array, position: number) => {
          this.lastPosition = position;
          if (outcome === Outcome.Replied) return resolve(bytes.slice());
          reject(new ClusterRequestError(nameOf(outcome), new TextDecoder().decode(bytes)));
        },
      };
      if (this.isQuery(schemaId, message)) {
        port.query(caller, message, { consistency: "linearizable", timeoutMs }, listener, 0);
      } else {
        port.submit(caller, message, { timeoutMs, ...this.idempotency() }, listener, 0);
      }
    });
  }

  private idempotency(): Pick<SubmitOptions, "idempotency"> {
    const { idempotencyPrefix } = this.options;
    if (idempotencyPrefix === undefined) return {};
    const keyHash = createHash("sha256")
      .update(`${idempotencyPrefix} ${++this.commandCount}`)
      .digest();
    // The content is not compared: the script's timestamps differ from run to run.
    return { idempotency: { keyHash: keyHash.subarray(0, 16), contentHash: keyHash.subarray(16, 32) } };
  }

  private isQuery(schemaId: number, message: Uint8Array): boolean {
    const view = new DataView(message.buffer, message.byteOffset, message.byteLength);
    const protocol = this.options.protocols.find((each) => each.contract.schemaId === schemaId);
    return protocol?.at(view, 0)?.kind === "query";
  }
}

/**
 * Returns the reply if the service accepted the command.
 *
 * @throws Error when the service refused
 */
export function accepted<Reply extends { readonly template: string }>(
  reply: Reply,
): Exclude<Reply, { readonly template: "Rejected" }> {
  if (reply.template === "Rejected") {
    throw new Error(`the service rejected the request: ${JSON.stringify(reply)}`);
  }
  return reply as Exclude<Reply, { readonly template: "Rejected" }>;
}

function nameOf(outcome: Outcome): string {
  return Object.entries(Outcome).find(([, value]) => value === outcome)?.[0] ?? `outcome ${outcome}`;
}
