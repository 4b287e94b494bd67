import { Role } from "@lockstep/domain/contract/context";
import type { Caller } from "@lockstep/domain/contract/cluster-port";

export const DEVELOPER_PRINCIPAL_ID = 1;

/** Principal of the development key and of tools on the native port; it has all roles. */
export const DEVELOPER: Caller = {
  principalId: DEVELOPER_PRINCIPAL_ID,
  roles: Role.Trader | Role.MarketMaker | Role.Operator | Role.Viewer,
};
