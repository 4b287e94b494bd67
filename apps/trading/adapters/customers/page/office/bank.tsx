import type { JSX } from "preact";
import type { Replied } from "../../api.ts";
import {
  AmountField,
  command,
  Facts,
  Failure,
  Form,
  formatAmount,
  Panel,
  parseAmount,
  TextField,
  useAssetChoice,
  usePages,
  useQuery,
  useText,
} from "../kit.tsx";
import { AccountLink } from "./customer.tsx";
import { Journal, WaitingEntry } from "./bank-entries.tsx";
import { Upload } from "./upload.tsx";

type Difference = Replied<"customers.reconciliation">["differences"][number];

const CAUSES: Readonly<Record<Difference["cause"], readonly [title: string, advice: string]>> = {
  unassigned: [
    "Unassigned entry",
    "Find its customer, or accept it as the venue's own, such as a bank fee. For a sum of deposits, upload the bank's camt.054 file.",
  ],
  possibleDuplicate: [
    "Possible duplicate, not counted",
    "A file that lists both books it, and so do consecutive statements. Otherwise look it up in your online banking.",
  ],
  heldDeposit: [
    "Held deposit",
    "Raise the customer's level, release it, or send it back with the same reference.",
  ],
  debt: ["Debt from a reversed deposit", "The customer's next deposit pays it."],
  payout: ["Withdrawal", "The statements and the ledger disagree on what was paid."],
  return: ["Returned withdrawal", "The statements and the ledger disagree on what came back."],
  direct: ["Booked directly by an operator", "Check it against the bank or provider."],
  bankGap: [
    "Balance without entries",
    "With the first statement, accept the venue's own opening balance. Later, upload the missing statement, or a newer one of this day. If an entry counts twice, undo it under All entries.",
  ],
  ledgerGap: [
    "Other money in the ledger",
    "It did not come through the accounts service, as with card payments for tickets.",
  ],
};

export function Bank(): JSX.Element {
  const { data } = useQuery("customers.funding-methods", {});
  const [method, choice] = useAssetChoice(data?.methods);
  if (method === undefined) return <p class="dim">{data && "Set a funding method under Settings first."}</p>;
  const { assetId, iban } = method;
  return (
    <>
      {choice}
      {iban !== "" && <Upload key={`upload ${assetId}`} assetId={assetId} />}
      <Reconciliation key={assetId} assetId={assetId} />
      {iban !== "" && <Journal key={`journal ${assetId}`} assetId={assetId} />}
    </>
  );
}

function Reconciliation({ assetId }: { readonly assetId: number }): JSX.Element {
  const [day, balance] = [useText(new Date().toISOString().slice(0, 10)), useText()];
  const [offset = 0, pages] = usePages<number>();
  const { data, error } = useQuery("customers.reconciliation", { assetId, day: day.value, offset });
  const money = (amount: number): string => formatAmount(amount, assetId);
  const report = async (): Promise<void> => {
    const [sign, digits] = balance.value.trim().startsWith("-")
      ? [-1, balance.value.replace("-", "")]
      : [1, balance.value];
    await command("customers.report-balance", {
      assetId,
      day: day.value,
      balance: sign * parseAmount(digits, assetId),
    });
  };
  const shown = offset + (data?.differences.length ?? 0);
  return (
    <Panel title="Reconciliation">
      <Form actions={{ "Record balance": report }}>
        <TextField label="End of day" {...day} />
        <AmountField label="Closing balance" assetId={assetId} {...balance} />
      </Form>
      <Failure error={error} />
      {data && (
        <>
          <Facts
            values={{
              "At the bank or provider": money(data.bankAmount),
              "Owed to account holders": money(data.owedAmount),
              "The venue's own": money(data.acceptedAmount),
              Difference: money(data.differenceAmount),
            }}
          />
          {data.balanceDay !== data.day && (
            <p class="warning">
              No closing balance is recorded for this day, so missing entries{" "}
              {data.balanceDay && `after ${data.balanceDay} `}would not show.
            </p>
          )}
          {data.differenceCount === 0 && <p class="buy">No open differences.</p>}
          {data.differences.map((each) => (
            <Open key={each.differenceId} {...each} />
          ))}
          {pages(shown < data.differenceCount ? shown : undefined)}
        </>
      )}
    </Panel>
  );
}

function Open({
  differenceId,
  assetId,
  day,
  cause,
  bankAmount,
  ledgerAmount,
  accountId,
  text,
}: Difference): JSX.Element {
  const reason = useText();
  const note = reason.value;
  const [title, advice] = CAUSES[cause];
  const accept = (): Promise<unknown> =>
    command("customers.accept-difference", { assetId, day, differenceId, note });
  const actions =
    cause === "heldDeposit"
      ? {
          Release: () =>
            command("customers.release-deposit", { depositId: differenceId.replace("deposit-", ""), note }),
        }
      : {
          ...((cause === "payout" || cause === "return") &&
            bankAmount < ledgerAmount && {
              "Charge the customer": () =>
                command("customers.assign-entry", { differenceId, accountId, note }),
            }),
          [cause === "debt" ? "Write off" : "Accept"]: accept,
        };
  const isHeld = cause === "possibleDuplicate";
  const facts = {
    Day: day,
    ...(!isHeld && { Bank: formatAmount(bankAmount, assetId), Ledger: formatAmount(ledgerAmount, assetId) }),
    ...(accountId !== 0 && { Customer: <AccountLink accountId={accountId} /> }),
    ...(text !== "" && { Text: text }),
  };
  return (
    <div class="item">
      <h3>{isHeld ? title : `${title}: ${formatAmount(bankAmount - ledgerAmount, assetId)}`}</h3>
      <Facts values={facts} />
      <p class="dim">{advice}</p>
      {(isHeld || cause === "unassigned") && (
        <WaitingEntry {...{ differenceId, assetId, accountId, isHeld, note, text }} amount={bankAmount} />
      )}
      {!isHeld && (
        <Form isIrreversible actions={actions}>
          <TextField label="Reason" {...reason} />
        </Form>
      )}
    </div>
  );
}
