import type { HistoryFormat } from "@lockstep/cluster/history/history-store";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { Application } from "../application.ts";
import { isOfPackage } from "../node/versions/package-contracts.ts";

const CHECKED_SINCE = 6;

/**
 * Returns the format that a node's history should have. Earlier builds cannot read the checked one, so it waits until the log
 * has shut them out by activating version 6 of a built-in service.
 *
 * @param machine without it, nothing counts as activated
 * @returns undefined if the application has no such service: a history then keeps its format, and a new one is checked
 */
export function historyFormatOf(
  { protocols }: Application,
  machine?: StateMachine,
): HistoryFormat | undefined {
  const versions = protocols
    .filter(({ contract }) => isOfPackage(contract) && contract.version >= CHECKED_SINCE)
    .map(({ contract }) => machine?.services.bySchemaId[contract.schemaId]?.version ?? 0);
  if (versions.length === 0) return undefined;
  return versions.some((version) => version >= CHECKED_SINCE) ? "checked" : "unchecked";
}
