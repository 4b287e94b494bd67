import type { Contract } from "@lockstep/domain/contract/contract";
import type { Protocol } from "@lockstep/domain/contract/protocol";

/** A protocol of which clients may see only a part. */
export interface OfferedProtocol extends Protocol {
  /**
   * Names of messages, channels and rejections for which this build has no client. They stay in the contract, because a log
   * may have them, but get no route and no documentation.
   */
  readonly withheld?: ReadonlySet<string> | undefined;
}

const KINDS = ["commands", "queries", "replies", "events", "channels", "rejections"] as const;

/** Returns the contract as clients see it. */
export function offeredContract({ contract, withheld }: OfferedProtocol): Contract {
  if (withheld === undefined) return contract;
  const parts = KINDS.map((kind) => [
    kind,
    Object.fromEntries(Object.entries(contract[kind]).filter(([name]) => !withheld.has(name))),
  ]);
  return { ...contract, ...Object.fromEntries(parts) } as Contract;
}
