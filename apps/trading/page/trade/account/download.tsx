import { DAY_US } from "@lockstep/domain/contract/values/wall-clock";
import { type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { accountId } from "@lockstep/web/page/session/reference-data.ts";
import { http } from "@lockstep/web/page/session/http.ts";

/** Rows that the page saves as a table. */
export interface Download {
  /** Begins the name of the file: `fills`. */
  readonly name: string;
  readonly path: "exchange.fills" | "exchange.closed-orders" | "accounts.statement";
  readonly assetId?: number;
}

const PAGE_ROWS = 1_000;

const isOpen: Signal<boolean> = signal(false);
const isLoading: Signal<boolean> = signal(false);
const complaint: Signal<string | undefined> = signal();
/** Days as `2026-01-31`, both included; the end is empty for today. */
const fromDay: Signal<string> = signal(`${new Date().getUTCFullYear()}-01-01`);
const toDay: Signal<string> = signal("");

/** Button that saves a list of the account as CSV, for the days that the user names. */
export function DownloadButton({ list }: { readonly list: Download }): JSX.Element {
  if (!isOpen.value) {
    return (
      <button type="button" class="link-button" onClick={() => (isOpen.value = true)}>
        Download
      </button>
    );
  }
  return (
    <form
      class="download"
      aria-label={`Download ${list.name}`}
      onSubmit={(event) => {
        event.preventDefault();
        void save(list);
      }}
    >
      <DayField label="From" day={fromDay} />
      <DayField label="to" day={toDay} />
      <button type="submit" class="link-button" disabled={isLoading.value}>
        {isLoading.value ? "Loading…" : "Save CSV"}
      </button>
      <button type="button" class="link-button" onClick={() => (isOpen.value = false)}>
        Close
      </button>
      {complaint.value !== undefined && (
        <span role="alert" class="complaint">
          {complaint.value}
        </span>
      )}
    </form>
  );
}

function DayField({ label, day }: { readonly label: string; readonly day: Signal<string> }): JSX.Element {
  return (
    <label>
      {label}{" "}
      <input
        type="date"
        class="cell-input"
        title="Dates, and the times in the file, are in UTC."
        value={day.value}
        onInput={({ currentTarget }) => (day.value = currentTarget.value)}
      />
    </label>
  );
}

async function save({ name, path, assetId }: Download): Promise<void> {
  const from = http.peek();
  if (from === undefined) return;
  const [first, last] = [fromDay.peek(), toDay.peek()];
  const fields = {
    accountId: accountId.peek(),
    decimals: "true",
    pageSize: PAGE_ROWS,
    ...(assetId === undefined ? {} : { assetId }),
    ...(first === "" ? {} : { fromUs: Date.parse(first) * 1_000 }),
    ...(last === "" ? {} : { toUs: Date.parse(last) * 1_000 + DAY_US }),
  };
  isLoading.value = true;
  complaint.value = undefined;
  try {
    const pages: string[] = [];
    for await (const page of from.csvTable(path, fields)) pages.push(page);
    saveFile([name, first, last].filter((part) => part !== "").join("-"), pages);
  } catch (error) {
    complaint.value = (error as Error).message;
  } finally {
    isLoading.value = false;
  }
}

function saveFile(name: string, parts: string[]): void {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob(parts, { type: "text/csv;charset=utf-8" }));
  link.download = `${name}.csv`;
  link.click();
  URL.revokeObjectURL(link.href);
}
