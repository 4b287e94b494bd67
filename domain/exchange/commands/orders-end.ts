import type { Context } from "../../contract/context.ts";
import { CancelReason, type Decoder, encoders, RejectionCode } from "../exchange-messages.ts";
import type { Cancellations } from "./cancellations.ts";
import type { Trading } from "../trading/trading.ts";

const TIMEOUT_US_MIN = 1_000_000;
const TIMEOUT_US_MAX = 86_400_000_000;
/** Delay of a timer beyond which the cluster had no leader when the timer was due. */
const LATE_US = 500_000;

/**
 * Cancels the orders of accounts that do not renew their CancelAllAfter in time. Its whole state is in its
 * timers.
 */
export class OrdersEnd {
  private readonly ordersEnd = new encoders.OrdersEnd();

  constructor(
    private readonly trading: Trading,
    private readonly cancellations: Cancellations,
  ) {}

  onCancelAllAfter(command: Decoder<"CancelAllAfter">, context: Context): void {
    const { accountId, timeoutUs } = command;
    const keepsProtection = command.hasKeepsProtection && command.keepsProtection;
    const refusal = this.trading.accounts.authorize(accountId, context.principalId, context.roles);
    if (refusal !== 0) return context.reject(refusal, accountId);
    if (timeoutUs === 0) this.ordersEnd.cancel(context, accountId);
    else if (timeoutUs < TIMEOUT_US_MIN) return context.reject(RejectionCode.BadTimeout, TIMEOUT_US_MIN);
    else if (timeoutUs > TIMEOUT_US_MAX) return context.reject(RejectionCode.BadTimeout, TIMEOUT_US_MAX);
    else this.schedule(accountId, timeoutUs, keepsProtection, context);
    const reply = new encoders.CancelAllAfterSet().reply(context);
    reply.accountId = accountId;
    if (timeoutUs > 0) reply.cancelsAtUs = context.now + timeoutUs;
  }

  onOrdersEnd(timer: Decoder<"OrdersEnd">, context: Context): void {
    const { key: accountId, endsAtUs, keepsProtection, timeoutUs } = timer;
    // No client could renew its request while there was no leader, so it gets the time once more.
    const isLate = context.now - endsAtUs > LATE_US;
    if (isLate) return this.schedule(accountId, timeoutUs, keepsProtection, context);
    this.cancellations.endAll(accountId, CancelReason.NotRenewed, context, keepsProtection);
  }

  private schedule(accountId: number, timeoutUs: number, keepsProtection: boolean, context: Context): void {
    const endsAtUs = context.now + timeoutUs;
    this.ordersEnd.schedule(context, endsAtUs, accountId).set({ timeoutUs, endsAtUs, keepsProtection });
  }
}
