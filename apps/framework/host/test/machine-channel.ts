import { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { encodeOpenSession } from "@lockstep/cluster/state-machine/system-messages";
import { BatchMaker, CLUSTER_ID, framesOf } from "@lockstep/cluster/test/state-machine-batches";
import { Role } from "@lockstep/domain/contract/context";
import type { ClientChannel } from "@lockstep/domain/contract/service";
import type { Application } from "../application.ts";

const ROLES = Role.Trader | Role.MarketMaker | Role.Operator | Role.Viewer | Role.Gateway;
const CALLER = { principalId: 1, roles: ROLES };

export function newMachine(application: Application): StateMachine {
  return new StateMachine({ services: () => application.services(), seed: 1, clusterId: CLUSTER_ID });
}

/** Sends a typed client's messages through a state machine: commands in one session, each in a batch of its own. */
export class MachineChannel implements ClientChannel {
  readonly machine: StateMachine;
  private readonly maker = new BatchMaker();
  private lastCorrelationId = 0;
  private readonly sessionId = 1;

  constructor(private readonly application: Application) {
    this.machine = newMachine(application);
    const nonce = new Uint8Array(16).fill(7);
    const open = encodeOpenSession({ nonce, ...CALLER, timeoutMs: 60_000, replyRingBytes: 0, flags: 0 });
    this.machine.apply(this.maker.system([open]));
  }

  request(schemaId: number, message: Uint8Array): Promise<Uint8Array> {
    const view = new DataView(message.buffer, message.byteOffset, message.byteLength);
    const protocol = this.application.protocols.find(({ contract }) => contract.schemaId === schemaId);
    if (protocol?.at(view, 0)?.kind === "query") {
      const { principalId, roles } = CALLER;
      return Promise.resolve(this.machine.query(view, 0, message.length, principalId, roles).slice());
    }
    const first = ++this.lastCorrelationId;
    const idempotency = { key: `key ${first}`, content: "content" };
    const commands = [{ message, ...CALLER, idempotency }];
    const outputs = this.machine.apply(this.maker.make([{ sessionId: this.sessionId, first, commands }], 1));
    const reply = framesOf(outputs)[0]!.records[0]!.message;
    return Promise.resolve(new Uint8Array(reply.buffer, reply.byteOffset, reply.byteLength));
  }
}
