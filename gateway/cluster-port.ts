import type { ClusterPort as Port } from "@lockstep/domain/contract/cluster-port";
import type { ChannelEntry } from "./catalog.ts";
import type { Join } from "./partitions/partition-rules.ts";

export * from "@lockstep/domain/contract/cluster-port";

/** Port through which a gateway uses a cluster; one in front of several logs knows how they divide the events. */
export interface ClusterPort extends Port {
  /** Returns the logs that have events of this key of a channel; absent where there is one log. */
  logsOf?(channel: ChannelEntry, key: string): readonly ClusterPort[];

  /**
   * Returns the function that makes one snapshot of those of several logs.
   *
   * @param path path of the query that they answer
   */
  joinOf?(path: string): Join | undefined;
}
