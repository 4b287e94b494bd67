import type { Context } from "../../contract/context.ts";
import type { Decoder } from "../accounts-messages.ts";
import { ONCE_BY_REFERENCE } from "../accounts-versions.ts";
import { Funding } from "../funding/funding.ts";

export class VersionedFunding extends Funding {
  /**
   * Earlier versions reverse any amount under any reference. Version 1 of the customers service collects its debts that way, and a
   * cluster may activate the accounts without it.
   */
  // @before accounts 9
  protected override reverse(command: Decoder<"ReverseDeposit">, context: Context): void {
    const isOnce = context.version >= ONCE_BY_REFERENCE && this.extensions.actor?.name !== "customers";
    if (isOnce) return super.reverse(command, context);
    this.takeBack(command, context);
  }
}
