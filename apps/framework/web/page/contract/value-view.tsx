import type { JSX } from "preact";
import { type Fields, shownValues } from "./readable.ts";

/** A reply or an event in readable form: names with their values, and a table for each list of entries. */
export function ValueView({ fields }: { readonly fields: Fields }): JSX.Element {
  const all = Object.entries(shownValues(fields));
  const facts = all.filter(([, value]) => !isTable(value));
  return (
    <>
      {facts.length > 0 && (
        <dl class="facts">
          {facts.map(([label, value]) => (
            <>
              <dt>{label}</dt>
              <dd>{textOf(value)}</dd>
            </>
          ))}
        </dl>
      )}
      {all.map(
        ([label, value]) => isTable(value) && <EntryTable key={label} label={label} entries={value} />,
      )}
    </>
  );
}

const isTable = (value: unknown): value is readonly Fields[] =>
  Array.isArray(value) && typeof value[0] === "object" && value[0] !== null;

function textOf(value: unknown): string {
  if (Array.isArray(value)) return value.length === 0 ? "none" : value.join(", ");
  return typeof value === "string" ? value : JSON.stringify(value);
}

interface EntryTableProps {
  readonly label: string;
  readonly entries: readonly Fields[];
}

/** Table of entries, which may omit fields. */
function EntryTable({ label, entries }: EntryTableProps): JSX.Element {
  const rows = entries.map(shownValues);
  const columns = [...new Set(rows.flatMap((row) => Object.keys(row)))];
  return (
    <div class="entry-table scroll" role="group" tabIndex={0} aria-label={label}>
      <table>
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, at) => (
            <tr key={at}>
              {columns.map((column) => (
                <td key={column}>{row[column] === undefined ? "–" : textOf(row[column])}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
