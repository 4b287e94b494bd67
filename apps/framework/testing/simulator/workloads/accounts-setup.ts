import { Role } from "@lockstep/domain/contract/context";
import type { MessageTypes } from "@lockstep/domain/contract/protocol";
import {
  encodeAccountsRequest,
  type FieldsOf,
  type RequestEncoder,
  type RequestsOf,
} from "../../drawing/request-encoder.ts";
import type { WorkloadCommand } from "./workload.ts";

export const OPERATOR: WorkloadCommand["caller"] = { principalId: 9_999, roles: Role.Operator };
/** Account that receives fees and proceeds. */
export const HOUSE_ACCOUNT = 1;
export const FIRST_ACCOUNT = 2;
export const LAST_ACCOUNT = 9;
/** A small amount, so that some accounts run out of money. */
const FUNDS = 1_000_000;
/** Principal that would own account 0. */
const FIRST_OWNER = 100;

/** Returns the principal that owns an account. */
export function ownerOf(accountId: number): WorkloadCommand["caller"] {
  return { principalId: FIRST_OWNER + accountId, roles: Role.Trader };
}

/** Returns the account whose owner sends a command. */
export function accountOf({ caller }: WorkloadCommand): number {
  return caller.principalId - FIRST_OWNER;
}

/** Encodes a request of the operator. */
export type OperatorCommands<Messages extends MessageTypes> = <Name extends keyof RequestsOf<Messages>>(
  name: Name,
  fields: FieldsOf<Messages, Name>,
) => WorkloadCommand;

/** Encodes a request of an account's owner. */
export type OwnerCommands<Messages extends MessageTypes> = <Name extends keyof RequestsOf<Messages>>(
  accountId: number,
  name: Name,
  fields: FieldsOf<Messages, Name>,
) => WorkloadCommand;

export function operatorCommands<Messages extends MessageTypes>(
  encode: RequestEncoder<Messages>,
): OperatorCommands<Messages> {
  return (name, fields) => ({ caller: OPERATOR, message: encode(name, fields) });
}

export function ownerCommands<Messages extends MessageTypes>(
  encode: RequestEncoder<Messages>,
): OwnerCommands<Messages> {
  return (accountId, name, fields) => ({ caller: ownerOf(accountId), message: encode(name, fields) });
}

/** Creates assets from 1, the house's account, and accounts with some of every asset. */
export function accountsSetup(assetCodes: readonly string[]): WorkloadCommand[] {
  const byOperator = operatorCommands(encodeAccountsRequest);
  const commands = assetCodes.map((code) => byOperator("CreateAsset", { code, decimals: 2 }));
  for (let accountId = HOUSE_ACCOUNT; accountId <= LAST_ACCOUNT; accountId++) {
    commands.push(byOperator("OpenAccount", { ownerPrincipalId: FIRST_OWNER + accountId }));
    for (let assetId = 1; assetId <= assetCodes.length && accountId >= FIRST_ACCOUNT; assetId++) {
      commands.push(byOperator("Deposit", { accountId, assetId, amount: FUNDS }));
    }
  }
  return commands;
}
