import type { ApiOf, JsonOf } from "@lockstep/domain/contract/wire/json/api-types";
import type { rejectionsContract } from "@lockstep/domain/contract/rejections-contract";

type Contract = typeof rejectionsContract;

/** All requests and channels by path. */
export interface Api extends ApiOf<Contract> {}

export interface Rejections extends JsonOf<Contract, "Rejections"> {}

export interface RejectionList extends JsonOf<Contract, "RejectionList"> {}
export interface StoredRejection extends JsonOf<Contract, "StoredRejection"> {}
