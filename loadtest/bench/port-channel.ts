import { Role } from "@lockstep/domain/contract/context";
import type { ClientChannel } from "@lockstep/domain/contract/service";
import { type Caller, type ClusterPort, Outcome } from "@lockstep/domain/contract/cluster-port";

export const OPERATOR: Caller = { principalId: 1, roles: Role.Operator };
const TIMEOUT_MS = 30_000;

/** Connects a contract's typed client to the cluster as an operator. */
export class PortChannel implements ClientChannel {
  constructor(private readonly port: ClusterPort) {}

  request(_schemaId: number, message: Uint8Array): Promise<Uint8Array> {
    return new Promise((resolve, reject) => {
      const onAnswer = (_tag: number, outcome: Outcome, bytes: Uint8Array): void => {
        if (outcome === Outcome.Replied) resolve(bytes.slice());
        else reject(new Error(`no answer while the venue is set up: ${new TextDecoder().decode(bytes)}`));
      };
      this.port.submit(OPERATOR, message, { timeoutMs: TIMEOUT_MS }, { onAnswer }, 0);
    });
  }
}

/** @throws Error when the command was rejected: the measurement would not be of the intended load */
export function done<Reply extends { readonly template: string }>(
  reply: Reply,
): Exclude<Reply, { readonly template: "Rejected" }> {
  if (reply.template === "Rejected") {
    throw new Error(`a command that sets up the venue was rejected: ${JSON.stringify(reply)}`);
  }
  return reply as Exclude<Reply, { readonly template: "Rejected" }>;
}
