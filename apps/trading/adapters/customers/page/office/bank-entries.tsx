// The entries of the bank journal: staff assign those that wait, and undo those that were booked wrongly.
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Replied, Sent } from "../../api.ts";
import {
  Button,
  command,
  Form,
  formatAmount,
  formatTime,
  Panel,
  query,
  Table,
  TextField,
  useAnswer,
  usePages,
  useQuery,
  useText,
} from "../kit.tsx";
import { TYPING_PAUSE_MS, useCustomerSearch } from "./customer-search.ts";
import { AccountLink, PrincipalName } from "./customer.tsx";

type List = Replied<"customers.journal-entries">;
type Entry = List["entries"][number];

interface Waiting {
  readonly differenceId: string;
  readonly assetId: number;
  /** Account whose reference it has, or 0. */
  readonly accountId: number;
  readonly amount: number;
  readonly isHeld: boolean;
  readonly note: string;
  readonly text: string;
}

const FOUND_MAX = 5;

const decide = (entryId: string, isDuplicate: boolean) => (): Promise<unknown> =>
  command("customers.decide-duplicate", { entryId, isDuplicate });

const assign =
  ({ differenceId, note }: Waiting, to: Partial<Sent<"customers.assign-entry">>) =>
  (): Promise<unknown> =>
    command("customers.assign-entry", { ...to, differenceId, note });

/** The search begins when staff open it, because a report may list a hundred. */
export function WaitingEntry(entry: Waiting): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  const entryId = entry.differenceId.replace("entry-", "");
  if (entry.isHeld) return <Held entryId={entryId} />;
  if (!isOpen) {
    return (
      <p>
        <Button onClick={() => setOpen(true)}>Assign</Button>
      </p>
    );
  }
  return (
    <>
      <CustomerSearch {...entry} />
      {entry.amount < 0 && <Files {...entry} />}
      <Form isIrreversible actions={{ "Already booked from another file": decide(entryId, true) }} />
    </>
  );
}

function Held({ entryId }: { readonly entryId: string }): JSX.Element {
  const [entry] = useQuery("customers.journal-entries", { entryId }).data?.entries ?? [];
  const originals = useQuery("customers.journal-entries", { entryId: entry?.twinId ?? "0" }).data;
  const [original] = originals?.entries ?? [];
  const sides: [string, (each: Entry) => JSX.Element | string][] = [
    ["Date", ({ day }) => day],
    ["Amount", ({ amount, assetId }) => formatAmount(amount, assetId)],
    ["Details", ({ purpose }) => <div class="long">{purpose || "Not kept after booking"}</div>],
    ["Booked as", (each) => <Postings entry={each} postings={originals!.postings} />],
  ];
  return (
    <>
      {entry?.twinId === "0" && (
        <p>
          {formatAmount(entry.amount, entry.assetId)}: the bank's balance leaves no room for it, or it may be
          a part of an unassigned sum.
        </p>
      )}
      {entry !== undefined && original !== undefined && (
        <Table
          rows={sides}
          empty=""
          columns={{
            Detail: ([label]) => label,
            "This row": ([, cellOf]) => cellOf(entry),
            "It may repeat": ([, cellOf]) => cellOf(original),
          }}
        />
      )}
      <Form
        actions={{
          "It is a duplicate": decide(entryId, true),
          "It is another transfer": decide(entryId, false),
        }}
      />
    </>
  );
}

function CustomerSearch(entry: Waiting): JSX.Element {
  const search = useText(entry.accountId === 0 ? "" : `${entry.accountId}`);
  const text = search.value.trim();
  const found = useCustomerSearch(text || undefined, undefined, TYPING_PAUSE_MS).customers;
  return (
    <>
      <div class="ui-form">
        <TextField label="Customer" placeholder="name, email or account" {...search} />
      </div>
      {text !== "" && found?.length === 0 && <p class="dim">No customer matches.</p>}
      {text !== "" &&
        found?.slice(0, FOUND_MAX).map((each) => <Candidate key={each.accountId} entry={entry} {...each} />)}
    </>
  );
}

function Candidate({
  entry,
  accountId,
  name,
  mail,
}: { readonly entry: Waiting } & Replied<"customers.find-customers">["customers"][number]): JSX.Element {
  const isCredit = entry.amount > 0;
  const distance = ({ amount }: { readonly amount: number }): number =>
    Math.abs(amount - Math.abs(entry.amount));
  const withdrawals = (useQuery("customers.customer-withdrawals", { accountId }).data?.withdrawals ?? [])
    .filter(({ assetId, status }) => assetId === entry.assetId && status !== "cancelled")
    .filter(
      ({ withdrawalId }) =>
        Number(withdrawalId) === Number(/WD(\d{10,})/i.exec(entry.text)?.[1] ?? withdrawalId),
    )
    .toSorted((one, other) => distance(one) - distance(other))
    .slice(0, FOUND_MAX)
    .map(({ withdrawalId, amount, assetId, status }) => [
      `${isCredit ? "Return" : "Payment"} of withdrawal ${withdrawalId} (${formatAmount(amount, assetId)}, ${status})`,
      assign(entry, { withdrawalId }),
    ]);
  return (
    <Form
      isIrreversible
      actions={{
        [`${isCredit ? "Credit" : "Charge"} ${name}`]: assign(entry, { accountId }),
        ...Object.fromEntries(withdrawals),
      }}
    >
      <span>
        <b>{name}</b> {mail}, account {accountId}
      </span>
    </Form>
  );
}

function Files(entry: Waiting): JSX.Element | false {
  const { assetId } = entry;
  const files = (useQuery("customers.payment-files", { assetId }).data?.files ?? [])
    .filter(({ amount }) => amount <= -entry.amount)
    .map(({ batchId, amount }) => [
      `Sum of payment file ${batchId} (${formatAmount(amount, assetId)})`,
      assign(entry, { batchId }),
    ]);
  return files.length > 0 && <Form isIrreversible actions={Object.fromEntries(files)} />;
}

/** Shows nothing until version 2 is active. */
export function Journal({ assetId }: { readonly assetId: number }): JSX.Element | undefined {
  const [cursor, pages] = usePages<{ readonly toDay: string; readonly beforeNumber: number }>();
  const { data } = useAnswer(JSON.stringify([assetId, cursor]), () => nextEntries(assetId, cursor));
  return (
    data && (
      <Panel title="All entries">
        <Entries list={data} />
        {pages(data.nextNumber === 0 ? undefined : { toDay: data.nextDay, beforeNumber: data.nextNumber })}
      </Panel>
    )
  );
}

/** Skips pages that have only entries of other assets. */
async function nextEntries(assetId: number, cursor: object | undefined): Promise<List> {
  const list = await query("customers.journal-entries", { assetId, ...cursor });
  if (list.entries.length > 0 || list.nextNumber === 0) return list;
  return nextEntries(assetId, { toDay: list.nextDay, beforeNumber: list.nextNumber });
}

function Entries({ list: { entries, postings } }: { readonly list: List }): JSX.Element {
  return (
    <Table
      rows={entries}
      empty="No statement is booked."
      columns={{
        Entry: ({ day, purpose }) => (
          <>
            {day}
            <div class="dim long">{purpose}</div>
          </>
        ),
        Amount: ({ amount, assetId }) => formatAmount(amount, assetId),
        "Booked as": (entry) => (
          <div key={entry.entryId}>
            <Postings entry={entry} postings={postings} />
            <Correction {...entry} />
          </div>
        ),
      }}
    />
  );
}

function Postings({ entry, postings }: { readonly entry: Entry } & Pick<List, "postings">): JSX.Element {
  return (
    <div class="long">
      {postings
        .filter(({ entryId }) => entryId === entry.entryId)
        .map((each, at) => (
          <Posting key={at} posting={each} entry={entry} />
        ))}
      {standingOf(entry)}
    </div>
  );
}

function Posting({
  posting,
  entry,
}: {
  readonly posting: List["postings"][number];
  readonly entry: Entry;
}): JSX.Element {
  const { target, targetId, isInForce, principalId, postedAtUs } = posting;
  const isCredit = entry.amount > 0;
  return (
    <div class={isInForce ? "" : "dim"}>
      {posting.amount * entry.amount < 0 && "Undone: "}
      {target === "own" && "The venue's own"}
      {target === "payout" && `${isCredit ? "Returned" : "Paid"} withdrawal ${targetId}`}
      {target === "payment" && (
        <>
          {isCredit ? "Deposit" : "Reversal"}, <AccountLink accountId={Number(targetId)} />
        </>
      )}
      {principalId !== 0 && (
        <>
          , by <PrincipalName key={principalId} principalId={principalId} />, {formatTime(postedAtUs)}
        </>
      )}
    </div>
  );
}

function standingOf({ state, amount, openAmount, itemisedAmount, postingCount }: Entry): string {
  if (state === "duplicate") return "Duplicate, not counted";
  if (openAmount === amount) return "Waits for staff";
  if (postingCount > 0) return "";
  return itemisedAmount === 0 ? "Booked before the upgrade" : "Sum of other entries";
}

function Correction({ entryId, state, amount, openAmount, postingCount }: Entry): JSX.Element | false {
  if (state === "duplicate") {
    return <Form isIrreversible actions={{ "It is another transfer": decide(entryId, false) }} />;
  }
  return (
    openAmount !== amount &&
    postingCount > 0 && (
      <Form isIrreversible actions={{ Undo: () => command("customers.undo-entry", { entryId }) }} />
    )
  );
}
