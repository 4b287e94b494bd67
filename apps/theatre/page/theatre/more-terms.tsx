import { type Asset, readTypedAmount } from "../../client/index.ts";
import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { DAY_US } from "@lockstep/domain/contract/values/wall-clock";
import { typedInto } from "@lockstep/web/page/controls/bound.ts";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { Tick } from "@lockstep/web/page/controls/tick.tsx";
import { readTyped } from "@lockstep/web/page/controls/typed-number.ts";

/** Terms of a show that most theatres leave as they are. */
export interface MoreTerms {
  readonly feeAmount: number;
  readonly accountSeatsMax: number;
  readonly proofUs: number;
  readonly payLaterUs: number;
}

/** Time for which a guest's proof of being a person counts. */
const PROOF_US = 3_600_000_000;

const [fee, seatsMax, payLaterDays] = [signal(""), signal("10"), signal("")];
const needsProof = signal(false);

/** Fields for the booking fee and the limits of a sale. */
export function MoreTermsFields({ currency }: { readonly currency: string }): JSX.Element {
  return (
    <>
      <TextField
        label="Booking fee per ticket"
        unit={currency}
        inputMode="decimal"
        placeholder="0"
        {...typedInto(fee)}
      />
      <TextField label="Ticket limit per guest" {...typedInto(seatsMax)} />
      <TextField
        label="Days to pay by bank transfer"
        placeholder="not offered"
        {...typedInto(payLaterDays)}
      />
      <Tick label="Bot protection" value={needsProof} />
    </>
  );
}

/** Reads the fields. @returns a sentence about the first mistake, if there is one */
export function readMoreTerms(currency: Asset): MoreTerms | string {
  if (!/^[1-9]\d{0,3}$/.test(seatsMax.peek().trim())) {
    return "The ticket limit is a number, such as 10.";
  }
  if (!/^\d{0,2}$/.test(payLaterDays.peek().trim())) {
    return "The days to pay by bank transfer are a number below 100, such as 14.";
  }
  try {
    return {
      feeAmount: readTyped(fee.peek().trim() || "0", (decimal) => readTypedAmount(currency, decimal)),
      accountSeatsMax: Number(seatsMax.peek()),
      proofUs: needsProof.peek() ? PROOF_US : 0,
      payLaterUs: Number(payLaterDays.peek()) * DAY_US,
    };
  } catch (error) {
    return `The booking fee ${(error as Error).message}.`;
  }
}

/** True if a field differs from the usual terms. The form for the next show keeps it, and shows it. */
export const hasMoreTerms = (): boolean =>
  fee.value !== "" || seatsMax.value !== "10" || payLaterDays.value !== "" || needsProof.value;
