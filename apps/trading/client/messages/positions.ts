import type { ApiOf, JsonNamesOf, JsonOf } from "@lockstep/domain/contract/wire/json/api-types";
import type { positionsContract } from "@lockstep/domain/exchange/positions/positions-contract";

type Contract = typeof positionsContract;

/** All requests and channels by path. */
export interface Api extends ApiOf<Contract> {}

export interface Positions extends JsonOf<Contract, "Positions"> {}

export interface PositionList extends JsonOf<Contract, "PositionList"> {}

export type WorthInterval = JsonNamesOf<Contract, "WorthInterval">;

export interface Worth extends JsonOf<Contract, "Worth"> {}

export interface WorthList extends JsonOf<Contract, "WorthList"> {}
