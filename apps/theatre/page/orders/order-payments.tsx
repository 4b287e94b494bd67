import type { JSX } from "preact";
import { printedIban } from "@lockstep/domain/contract/values/iban";
import { ConfirmButton } from "@lockstep/web/page/controls/confirm-button.tsx";
import { act, isBusy, type OpenOrder } from "./open-order.ts";
import { money, PAYMENT_METHODS } from "./order-texts.ts";

type Payment = OpenOrder["payments"][number];

/** The ledger of an order: who has paid what, with the buttons that reverse a payment recorded by mistake. */
export function OrderPayments({ order: { orderId, payments } }: { readonly order: OpenOrder }): JSX.Element {
  const reverse = ({ ledgerId, amount, assetId }: Payment): void =>
    void act(async (from) => {
      await from.command("ticketing.reverse-payment", { orderId, ledgerId: ledgerId! });
      return `Reversed ${money(amount, assetId)}. No money is paid out.`;
    });
  return (
    <section aria-label="Money received">
      <h3>Money received</h3>
      {payments.map((payment, at) => (
        <div class="button-row" key={payment.ledgerId ?? `sale ${at}`}>
          <p>
            <b>{money(payment.amount, payment.assetId)}</b> {detailsOf(payment).join(" · ")}
            {payment.state === "unconfirmed" && <span class="warning"> · not on a statement yet</span>}
          </p>
          {payment.isReversible && (
            <ConfirmButton
              text="Reverse payment"
              question={`Take out of the books: ${money(payment.amount, payment.assetId)}?`}
              disabled={isBusy.value}
              onConfirm={() => reverse(payment)}
            />
          )}
        </div>
      ))}
    </section>
  );
}

function detailsOf({ way, state, holder, iban, assetId, owedAmount, refundedAmount }: Payment): string[] {
  return [
    PAYMENT_METHODS[way],
    holder,
    printedIban(iban),
    refundedAmount > 0 ? `${money(refundedAmount, assetId)} refunded` : "",
    owedAmount > 0 ? `${money(owedAmount, assetId)} owed back` : "",
    state === "reversed" ? "reversed" : "",
  ].filter(Boolean);
}
