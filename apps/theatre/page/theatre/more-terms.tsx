import type { Asset } from "../../client/index.ts";
import { type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { DAY_US } from "@lockstep/domain/contract/values/wall-clock";
import { typedInto } from "@lockstep/web/page/controls/bound.ts";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { Tick } from "@lockstep/web/page/controls/tick.tsx";
import { typedPrice } from "./products/typed-terms.ts";

/** Terms of a show that most theatres leave as they are. */
export interface MoreTerms {
  readonly feeAmount: number;
  readonly accountSeatsMax: number;
  readonly proofUs: number;
  readonly payLaterUs: number;
}

/** Time for which a guest's proof of being a person counts. */
const PROOF_US = 3_600_000_000;

const [showFee, seatsMax, payLaterDays] = [signal(""), signal("10"), signal("")];
const needsProof = signal(false);

interface MoreTermsProps {
  readonly currency: string;
  /** Replaces the fee that one show hands on to the next. */
  readonly fee?: Signal<string>;
}

/** Fields for the booking fee and the limits of a sale. */
export function MoreTermsFields({ currency, fee = showFee }: MoreTermsProps): JSX.Element {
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
export function readMoreTerms(currency: Asset, fee: Signal<string> = showFee): MoreTerms | string {
  try {
    return {
      feeAmount: readFee(fee.peek(), currency),
      accountSeatsMax: readTicketLimit(seatsMax.peek()),
      proofUs: needsProof.peek() ? PROOF_US : 0,
      payLaterUs: readPayLater(payLaterDays.peek()),
    };
  } catch (error) {
    return (error as Error).message;
  }
}

/** @returns minor units; 0 for an empty text @throws RangeError */
export function readFee(text: string, currency: Asset): number {
  return typedPrice("The booking fee", text.trim() || "0", currency);
}

/** @throws RangeError */
export function readTicketLimit(text: string): number {
  if (/^[1-9]\d{0,3}$/.test(text.trim())) return Number(text);
  throw new RangeError("The ticket limit is a number, such as 10.");
}

/** Reads a number of days. @returns microseconds; 0 for an empty text @throws RangeError */
export function readPayLater(text: string): number {
  if (/^\d{0,2}$/.test(text.trim())) return Number(text) * DAY_US;
  throw new RangeError("The days to pay by bank transfer are a number below 100, such as 14.");
}

/** True if a field differs from the usual terms. The form for the next show keeps it, and shows it. */
export const hasMoreTerms = (fee: Signal<string> = showFee): boolean =>
  fee.value !== "" || seatsMax.value !== "10" || payLaterDays.value !== "" || needsProof.value;
