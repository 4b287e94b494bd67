import {
  COLUMN_ROLES,
  type ColumnMapping,
  type ColumnRole,
  NO_COLUMN,
  type TablePreview,
} from "@lockstep/host/features/bank/column-mapping";
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { StatementUpload, UploadedStatement } from "../../api.ts";
import { Choice, Facts, Failure, Form, formatAmount, Panel, post, Table, TextField } from "../kit.tsx";

type Entry = UploadedStatement["entries"][number];
type Reading = Pick<StatementUpload, "dateOrder" | "mapping">;

const FILE_BYTES_MAX = 10_000_000;
const SHOWN_MAX = 200;
const BOOKINGS: Readonly<Record<NonNullable<Entry["booking"]>, string>> = {
  known: "Booked before",
  deposit: "Deposit",
  reversal: "Reversed deposit",
  payout: "Paid withdrawal",
  return: "Returned withdrawal",
  unassigned: "Unassigned",
  pending: "Pending",
  held: "Possible duplicate",
};

/** Shows what a statement has, and books exactly that. */
export function Upload({ assetId }: { readonly assetId: number }): JSX.Element {
  const [last, setLast] = useState<{
    readonly upload: StatementUpload;
    readonly statement: UploadedStatement;
  }>();
  const [error, setError] = useState<Error>();
  const send = async (upload: StatementUpload): Promise<void> =>
    setLast({ upload, statement: await post("customers.upload-statement", upload) });
  const choose = async (input: HTMLInputElement): Promise<void> => {
    const [file] = input.files ?? [];
    setLast(undefined);
    setError(undefined);
    if (file !== undefined) await send({ assetId, file: await base64Of(file), isPreview: true });
  };
  const { upload, statement } = last ?? {};
  return (
    <Panel title="Upload a statement">
      <label>
        camt, MT940 or CSV{" "}
        <input type="file" onChange={({ currentTarget }) => void choose(currentTarget).catch(setError)} />
      </label>
      <Failure error={error} />
      {statement?.problem !== undefined && (
        <p role="alert" class="complaint">
          {statement.problem}
        </p>
      )}
      {upload?.isPreview && statement?.table && (
        <details open={statement.problem !== undefined}>
          <summary>Columns and formats</summary>
          <Columns
            table={statement.table}
            read={(reading) => send({ assetId, file: upload.file, isPreview: true, ...reading })}
          />
        </details>
      )}
      {upload && statement && statement.problem === undefined && (
        <>
          <Entries {...statement} assetId={assetId} />
          {upload.isPreview ? (
            <Form actions={{ "Book statement": () => send({ ...upload, isPreview: false }) }} />
          ) : (
            <p role="status">The statement is booked.</p>
          )}
        </>
      )}
    </Panel>
  );
}

function Entries({
  entries,
  balances,
  skipped,
  assetId,
}: UploadedStatement & { readonly assetId: number }): JSX.Element {
  const sum = (sign: number): string =>
    formatAmount(
      entries.reduce(
        (total, { amount, isPending }) => total + (isPending ? 0 : Math.max(0, sign * amount)),
        0,
      ),
      assetId,
    );
  const closing = balances.at(-1);
  const reference = ({ accountId, withdrawalId, isPending }: Entry): string =>
    isPending
      ? "Pending"
      : withdrawalId
        ? `Withdrawal ${withdrawalId}`
        : accountId
          ? `Account ${accountId}`
          : "No reference";
  return (
    <>
      <Facts
        values={{
          Entries: entries.length,
          "Money in": sum(1),
          "Money out": sum(-1),
          ...(closing && { [`Balance on ${closing.day}`]: formatAmount(closing.balance, assetId) }),
        }}
      />
      {Object.entries(skipped).map(([reason, count]) => (
        <p key={reason} class="dim">
          Skipped {count}: {reason}.
        </p>
      ))}
      <Table
        rows={entries.slice(0, SHOWN_MAX)}
        empty="The file has no entries."
        columns={{
          Entry: ({ day, text }) => (
            <>
              {day}
              <div class="dim long">{text}</div>
            </>
          ),
          Amount: (entry) => formatAmount(entry.amount, assetId),
          Match: (entry) => (entry.booking === undefined ? reference(entry) : BOOKINGS[entry.booking]),
        }}
      />
      {entries.length > SHOWN_MAX && <p class="dim">The first {SHOWN_MAX} are shown.</p>}
    </>
  );
}

/** Differs from "None", which is an answer. */
const NOT_DETECTED = -2;

function Columns({
  table,
  read,
}: {
  readonly table: TablePreview;
  readonly read: (reading: Reading) => Promise<void>;
}): JSX.Element {
  const [mapping, setMapping] = useState<ColumnMapping>(table.corrections);
  const [dateOrder, setDateOrder] = useState<NonNullable<Reading["dateOrder"]> | "">("");
  const correct = (changes: Partial<ColumnMapping>): void => setMapping({ ...mapping, ...changes });
  const options = [[NO_COLUMN, "None"] as const, ...table.names.map((name, at) => [at, name] as const)];
  const columnOf = (role: ColumnRole): number =>
    mapping.columns[role] ?? table.detected[role] ?? NOT_DETECTED;
  return (
    <div class="item">
      <Form actions={{ "Read again": () => read({ mapping, ...(dateOrder !== "" && { dateOrder }) }) }}>
        {(Object.keys(COLUMN_ROLES) as ColumnRole[]).map((role) => (
          <Choice
            key={role}
            label={COLUMN_ROLES[role]}
            options={columnOf(role) === NOT_DETECTED ? [[NOT_DETECTED, "Not detected"], ...options] : options}
            value={columnOf(role)}
            onChange={(at) => correct({ columns: { ...mapping.columns, [role]: at } })}
          />
        ))}
        <Choice
          label="Date order"
          options={
            [
              ["", "Detect"],
              ["dayFirst", "31/01"],
              ["monthFirst", "01/31"],
            ] as const
          }
          value={dateOrder}
          onChange={setDateOrder}
        />
        <Choice
          label="Decimal mark"
          options={
            [
              ["", "Detect"],
              [".", "1,234.50"],
              [",", "1.234,50"],
            ] as const
          }
          value={mapping.decimalMark ?? ""}
          onChange={(mark) => correct({ decimalMark: mark || undefined })}
        />
        <TextField
          label="Value for money in"
          value={mapping.creditMark ?? ""}
          onInput={(creditMark) => correct({ creditMark })}
        />
        <TextField
          label="Value for booked rows"
          value={mapping.bookedMark ?? ""}
          onInput={(bookedMark) => correct({ bookedMark })}
        />
      </Form>
    </div>
  );
}

async function base64Of(file: File): Promise<string> {
  if (file.size > FILE_BYTES_MAX) {
    throw new Error("The file has more than 10 MB. Download a shorter period, or zip it.");
  }
  return btoa(
    Array.from(new Uint8Array(await file.arrayBuffer()), (byte) => String.fromCharCode(byte)).join(""),
  );
}
