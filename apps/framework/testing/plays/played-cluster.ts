import { clientSecretPath } from "@lockstep/cluster/client-protocol/client-secret";
import type { Application } from "@lockstep/host/application";
import { ClusterChannel } from "@lockstep/host/cluster-channel";
import { DEVELOPER } from "@lockstep/host/node/developer";
import { type LinkOption, linkText } from "@lockstep/host/node/options/links";
import { ClusterProcesses } from "../processes/cluster-processes.ts";
import { LoopbackPorts } from "../processes/node-network.ts";

/** Time limit of a request, longer than a busy machine takes to replace a leader. */
const TIMEOUT_MS = 60_000;

const BEFORE_THE_FIRST = { position: 0, step: 65_535 };

/** An event in readable form. */
export interface SeenEvent {
  readonly name: string;
  readonly position: number;
  readonly fields: Readonly<Record<string, unknown>>;
}

/** The members of an application's cluster, each in a process on this machine. */
export class PlayedCluster extends ClusterProcesses {
  /**
   * Starts a new, empty cluster and waits for its leader.
   *
   * @param data for its directories; created if it is missing
   * @param calls clusters whose services it calls
   */
  static async open(
    application: Application,
    data: string,
    calls: readonly PlayedCluster[] = [],
  ): Promise<PlayedCluster> {
    const cluster = new PlayedCluster(application, data, calls, await LoopbackPorts.take(3));
    await cluster.startNodes(...cluster.nodeIds);
    await cluster.leader();
    return cluster;
  }

  private constructor(
    application: Application,
    data: string,
    calls: readonly PlayedCluster[],
    network: LoopbackPorts,
  ) {
    const links = calls.flatMap(({ link }) => ["--link", linkText(link)]);
    super(network, network.nodeIds, { application, data, args: links, isAsDeployed: true });
  }

  /** Address for clusters that call its services. */
  get link(): LinkOption {
    const endpoints = this.nodeIds.map((nodeId) => this.addressOf(nodeId));
    return { name: this.application.name, endpoints, secretPath: clientSecretPath(this.data) };
  }

  /**
   * Creates a client of one principal, over the native protocol: commands go to the leader, in one session that
   * survives the leader's failure.
   *
   * @param roles all by default
   */
  as(principalId: number, roles: number = DEVELOPER.roles): ClusterChannel {
    const { protocols } = this.application;
    const caller = { principalId, roles };
    return new ClusterChannel({ port: this.client(), caller, protocols, timeoutMs: TIMEOUT_MS });
  }

  /** Reports all events from the first one on, each once and in order, from any node. */
  watch(listener: (event: SeenEvent) => void): void {
    this.client().subscribe(BEFORE_THE_FIRST, {
      onEvent: (view, offset, _length, position) => {
        const schemaId = view.getUint16(offset + 4, true);
        const protocol = this.application.protocols.find(({ contract }) => contract.schemaId === schemaId);
        const message = protocol?.at(view, offset);
        if (message === undefined) return;
        listener({ name: message.name, position, fields: message.toJson(view, offset) });
      },
      onResync: () => {},
    });
  }

  /** @returns the killed leader */
  async killLeader(): Promise<number> {
    const leaderId = await this.leader();
    await this.kill(leaderId);
    return leaderId;
  }
}
