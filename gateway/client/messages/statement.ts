import type { ApiOf, JsonNamesOf, JsonOf } from "@lockstep/domain/contract/wire/json/api-types";
import type { statementContract } from "@lockstep/domain/accounts/statement/statement-contract";

type Contract = typeof statementContract;

/** All requests and channels by path. */
export interface Api extends ApiOf<Contract> {}

export type StatementReason = JsonNamesOf<Contract, "StatementReason">;

export interface Statement extends JsonOf<Contract, "Statement"> {}

export interface StatementPage extends JsonOf<Contract, "StatementPage"> {}
export interface StatementLine extends JsonOf<Contract, "StatementLine"> {}

export interface ClosingBalances extends JsonOf<Contract, "ClosingBalances"> {}

export interface StatementAccounts extends JsonOf<Contract, "StatementAccounts"> {}
export interface StatementAccountList extends JsonOf<Contract, "StatementAccountList"> {}
export interface StatementAssets extends JsonOf<Contract, "StatementAssets"> {}
export interface StatementAssetList extends JsonOf<Contract, "StatementAssetList"> {}
export interface RetiredAsset extends JsonOf<Contract, "RetiredAsset"> {}
export interface RetiredAssetDetails extends JsonOf<Contract, "RetiredAssetDetails"> {}
