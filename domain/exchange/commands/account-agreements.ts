import type { Context } from "../../contract/context.ts";
import type { AgreedTerms } from "../orders/account-terms.ts";
import { type Decoder, encoders, RejectionCode } from "../exchange-messages.ts";
import { FEE_PPM_MAX } from "../markets/market-rules.ts";
import type { Trading } from "../trading/trading.ts";

/** Sets and reports the terms of accounts. Cold. */
export class AccountAgreements {
  constructor(private readonly trading: Trading) {}

  onSetAccountTerms(command: Decoder<"SetAccountTerms">, context: Context): void {
    const { accounts, terms } = this.trading;
    const { accountId, ...agreed } = command.toObject();
    if (!accounts.hasAccount(accountId)) return context.reject(RejectionCode.UnknownAccount, accountId);
    const rates = [agreed.makerFeePpm ?? 0, agreed.takerFeePpm ?? 0];
    if (Math.max(...rates) > FEE_PPM_MAX) return context.reject(RejectionCode.BadFee, FEE_PPM_MAX);
    const before = terms.of(accountId);
    if (agreed.tellsBalances === true) this.trading.balances.begin();
    const orderId = this.tryTerms(accountId, agreed);
    if (orderId !== 0) {
      terms.set(accountId, before);
      return context.reject(RejectionCode.FeesWouldRise, orderId);
    }
    this.tell(accountId, context);
  }

  onAccountTerms({ accountId }: Decoder<"AccountTerms">, context: Context): void {
    const refusal = this.trading.accounts.authorize(accountId, context.principalId, context.roles);
    if (refusal !== 0) return context.reject(refusal, accountId);
    this.tell(accountId, context);
  }

  /** @returns the id of an open order that holds too little for the new fees; 0 if there is none */
  private tryTerms(accountId: number, agreed: AgreedTerms): number {
    const { orders, terms } = this.trading;
    const highest = new Map(
      this.trading
        .marketsOf(accountId)
        .map(({ id, rules }) => [id, terms.highestFeePpm(accountId, rules)] as const),
    );
    terms.set(accountId, agreed);
    for (const order of orders.openOf(accountId)) {
      const { id, rules } = this.trading.marketOf(order);
      if (terms.highestFeePpm(accountId, rules) > highest.get(id)!) return order.id;
    }
    return 0;
  }

  private tell(accountId: number, context: Context): void {
    const terms = this.trading.terms.of(accountId);
    new encoders.AccountTermsState().reply(context).set({ accountId, ...terms });
  }
}
