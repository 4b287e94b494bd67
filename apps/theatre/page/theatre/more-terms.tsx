import { type Asset, readTypedAmount } from "../../client/index.ts";
import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { typedInto } from "@lockstep/web/page/controls/bound.ts";
import { Choice } from "@lockstep/web/page/controls/choice.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { Tick } from "@lockstep/web/page/controls/tick.tsx";
import { readTyped } from "@lockstep/web/page/controls/typed-number.ts";
import { readPercent } from "./price-rows.ts";
import { useStaff } from "./staff.ts";

/** Terms of a show that most theatres leave as they are. */
export interface MoreTerms {
  readonly feeAmount: number;
  readonly accountSeatsMax: number;
  readonly proofUs: number;
  /** Principal of the company that gets the earnings at the settlement; undefined if the theatre plays itself. */
  readonly companyId: number | undefined;
  readonly commissionPpm: number;
}

const THEATRE = 0;
/** Time for which a guest's proof of being a person counts. */
const PROOF_US = 3_600_000_000;

const [fee, seatsMax, commission] = [signal(""), signal("10"), signal("")];
const needsProof = signal(false);
const companyId = signal(THEATRE);

/** Fields for the booking fee, the limits of a sale, and the company that plays. */
export function MoreTermsFields({ currency }: { readonly currency: string }): JSX.Element {
  const companies = useStaff().filter(({ roles, isEnabled }) => isEnabled && roles.includes("organiser"));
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
      <Tick label="Bot protection" value={needsProof} />
      {companies.length > 0 && (
        <Choice
          label="Earnings go to"
          options={[
            [THEATRE, "the theatre"],
            ...companies.map(({ principalId, name }) => [principalId, name] as const),
          ]}
          value={companyId.value}
          onChange={(principalId) => (companyId.value = principalId)}
        />
      )}
      {companyId.value !== THEATRE && (
        <TextField
          label="Venue commission"
          unit="%"
          inputMode="decimal"
          placeholder="0"
          {...typedInto(commission)}
        />
      )}
    </>
  );
}

/** Reads the fields. @returns a sentence about the first mistake, if there is one */
export function readMoreTerms(currency: Asset): MoreTerms | string {
  const isOwn = companyId.peek() === THEATRE;
  const commissionPpm = isOwn ? 0 : readPercent(commission.peek());
  if (commissionPpm === undefined || commissionPpm > 1_000_000) {
    return "The commission is a percentage up to 100, such as 15.";
  }
  if (!/^[1-9]\d{0,3}$/.test(seatsMax.peek().trim())) {
    return "The ticket limit is a number, such as 10.";
  }
  try {
    return {
      feeAmount: readTyped(fee.peek().trim() || "0", (decimal) => readTypedAmount(currency, decimal)),
      accountSeatsMax: Number(seatsMax.peek()),
      proofUs: needsProof.peek() ? PROOF_US : 0,
      companyId: isOwn ? undefined : companyId.peek(),
      commissionPpm,
    };
  } catch (error) {
    return `The booking fee ${(error as Error).message}.`;
  }
}

/** True if a field differs from the usual terms. The form for the next show keeps it, and shows it. */
export const hasMoreTerms = (): boolean =>
  fee.value !== "" || seatsMax.value !== "10" || needsProof.value || companyId.value !== THEATRE;
