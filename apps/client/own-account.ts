import type { LockstepClient, OwnAccountOptions } from "@lockstep/trading/client";
import { OwnAccount as TradingAccount } from "@lockstep/trading/client";

/** Open orders and balances of an account that also pays for tickets, kept up to date. */
export class OwnAccount extends TradingAccount {
  constructor(client: LockstepClient, options: OwnAccountOptions) {
    super(client, { paymentChannels: ["ticketing.customer"], ...options });
  }
}
