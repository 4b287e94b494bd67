import type { Message } from "./partitions-messages.ts";

/** Counts of entities that the reply `PartitionState` reports; 0 for those that no service has. */
export type EntityCounts = Partial<Pick<Message<"PartitionState">, "marketCount" | "showCount">>;

/** A service whose entities are spread over partitions, as `Partitions` sees it. */
export interface PartitionedService {
  /** True if it has numbered an entity already, so that its log can no longer become a partition. */
  isUsed(): boolean;
  /** Makes it number new entities in the range of a partition, from 1. A repeated call changes nothing. */
  numberAs(partition: number): void;
  count(): EntityCounts;
}
