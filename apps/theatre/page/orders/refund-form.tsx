import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { typedInto } from "@lockstep/web/page/controls/bound.ts";
import { ConfirmButton } from "@lockstep/web/page/controls/confirm-button.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { Tick } from "@lockstep/web/page/controls/tick.tsx";
import type { LockstepClient } from "../../client/index.ts";
import { familiesOf } from "../box-office/products/add-ons.ts";
import { grouped } from "./grouped.ts";
import { act, isBusy, type LiveTicket } from "./open-order.ts";
import { ticketsText } from "./order-texts.ts";
import { useRefundQuote } from "./refund-quote.ts";
import { partsOf, type RefundParts, refundText } from "./refund-text.ts";
import { unless } from "./show-titles.ts";
import { typedAmount } from "./typed-amount.ts";

interface RefundFormProps {
  readonly tickets: readonly LiveTicket[];
  readonly assetId: number | undefined;
  readonly onEnd: (isDone: boolean) => void;
}

interface RefundTerms {
  readonly keptAmount: number;
  readonly isVoided: boolean;
}

/** Form that refunds tickets or undoes their sale, after it has shown the amount. */
export function RefundForm({ tickets, assetId, onEnd }: RefundFormProps): JSX.Element {
  const [fee, isMistake] = [useSignal(""), useSignal(false)];
  const isVoided = isMistake.value;
  const keptAmount = isVoided || fee.value.trim() === "" ? 0 : typedAmount(fee.value, assetId);
  const terms = { keptAmount: keptAmount ?? 0, isVoided };
  const quote = useRefundQuote(tickets, terms, assetId);
  const addOns = familiesOf(tickets).flatMap((family) => family.slice(1));
  const button = {
    disabled: isBusy.value || keptAmount === undefined || !quote.isReady,
    onConfirm: () => void act((from) => refund(from, tickets, terms, assetId)).then(onEnd),
  };
  return (
    <div class="ticket-form" role="group" aria-label="Refund">
      <Tick label="The sale was a mistake: keep no fee" value={isMistake} />
      {!isVoided && (
        <TextField
          label="Cancellation fee per ticket"
          placeholder="nothing"
          inputMode="decimal"
          complaint={keptAmount === undefined ? "Enter an amount, such as 2.50." : undefined}
          {...typedInto(fee)}
        />
      )}
      {addOns.length > 0 && (
        <p>Add-ons go with their ticket: {addOns.map(({ productName }) => productName).join("; ")}.</p>
      )}
      {tickets.some(({ isGift }) => isGift) && (
        <p class="warning">The refund for a gift goes to the person who paid.</p>
      )}
      {tickets.some(({ isSubscription }) => isSubscription) && (
        <p class="warning">This is part of a subscription. Its other tickets keep their discount.</p>
      )}
      <p role="status" class={quote.isWarning ? "warning" : ""}>
        {keptAmount !== undefined && quote.text}
      </p>
      {isVoided ? (
        <ConfirmButton text="Undo the sale" question="Undo it, and put back on sale?" {...button} />
      ) : (
        <ConfirmButton
          text={`Refund ${ticketsText(tickets.length)}`}
          question="Refund, and put back on sale?"
          {...button}
        />
      )}
    </div>
  );
}

/** Refunds tickets, with a command for each show and payment method. @returns what the clerk has to pay, and how */
async function refund(
  from: LockstepClient,
  tickets: readonly LiveTicket[],
  { keptAmount, isVoided }: RefundTerms,
  assetId: number | undefined,
): Promise<string> {
  const parts: RefundParts[number][] = [];
  const take = async (some: readonly LiveTicket[]): Promise<true> => {
    const named = { tickets: some.map(({ ticketId }) => ({ ticketId })) };
    const made = isVoided
      ? await from.command("ticketing.void-sale", named)
      : await from.command("ticketing.return-tickets", { ...named, keptAmount });
    parts.push(...partsOf(made));
    return true;
  };
  const done = (): string => refundText(parts, assetId);
  try {
    for (const alike of grouped(
      tickets,
      ({ showId, sectionNumber, productName }) =>
        `${showId} ${productName === "" ? sectionNumber : "products"}`,
    ).values()) {
      if (await take(alike).catch(unless("NOT_ONE_PURCHASE"))) continue;
      for (const family of familiesOf(alike)) await take(family);
    }
  } catch (error) {
    // The clerk has to pay what was refunded before the refusal.
    throw new Error(`${done()} ${(error as Error).message}`.trim(), { cause: error });
  }
  return done();
}
