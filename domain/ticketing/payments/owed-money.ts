import { key, number, ownerKey, StoredEntity } from "../../contract/services/state/stored-entity.ts";
import { partOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import { ASSETS_MAX } from "../../accounts/owed-money.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import { REFUND_METHODS } from "../ticketing-versions.ts";

/** Money on accounts that came back for tickets, and that clerks may therefore pay out. */
export const owedPart: StatePart<TicketingState> = partOf(
  new StoredEntity("owed", { accountId: ownerKey(ASSETS_MAX), assetId: key, amount: number }),
  ({ office }) => office.accounts.owed.all(),
  ({ office }, { accountId, assetId, amount }) => office.accounts.owed.add(accountId, assetId, amount),
  { since: REFUND_METHODS },
);
