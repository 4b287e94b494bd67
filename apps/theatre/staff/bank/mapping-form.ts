import { type Html, html } from "@lockstep/host/features/pages/html";
import {
  COLUMN_ROLES,
  type ColumnMapping,
  type ColumnRole,
  DATE_ORDERS,
  NO_COLUMN,
  type TablePreview,
} from "@lockstep/host/features/bank/column-mapping";
import { textOf } from "../staff-forms.ts";

const ROLES = Object.keys(COLUMN_ROLES) as ColumnRole[];
const MARK_LENGTH_MAX = 40;

/** Writes the fields in which a clerk corrects the detected columns of a CSV file. */
export function mappingFields({ layoutId, names, detected, corrections }: TablePreview): Html {
  const {
    columns,
    creditMark = "",
    bookedMark = "",
    decimalMark = "",
    currency = "",
    dateOrder = "",
  } = corrections;
  const columnField = (role: ColumnRole): Html =>
    select(COLUMN_ROLES[role], role, `${columns[role] ?? ""}`, [
      ["", `Detected: ${names[detected[role] ?? NO_COLUMN] ?? "none"}`],
      [`${NO_COLUMN}`, "None"],
      ...names.map((name, at) => [`${at}`, name] as const),
    ]);
  return html`<input type="hidden" name="layout" value="${layoutId}" />
    <div class="fields">
      ${ROLES.map(columnField)}
      <label
        >Mark for money in
        <input name="creditMark" value="${creditMark}" maxlength="${MARK_LENGTH_MAX}" placeholder="Detected"
      /></label>
      <label
        >Status of booked rows
        <input name="bookedMark" value="${bookedMark}" maxlength="${MARK_LENGTH_MAX}" placeholder="Detected"
      /></label>
      ${select("Decimal mark", "decimalMark", decimalMark, [
        ["", "Detected"],
        [".", "Point: 1,234.50"],
        [",", "Comma: 1.234,50"],
      ])}
      ${select("Date order", "dateOrder", dateOrder, [
        ["", "Detected"],
        ["dayFirst", "Day first: 31/01"],
        ["monthFirst", "Month first: 01/31"],
      ])}
      <label
        >Account currency
        <input name="accountCurrency" value="${currency}" pattern="[A-Za-z]{3}" placeholder="Detected"
      /></label>
    </div>`;
}

/** Reads these fields; undefined if the form has none. */
export function mappingIn(form: FormData): { layoutId: string; corrections: ColumnMapping } | undefined {
  const layoutId = textOf(form, "layout");
  if (!/^[0-9a-f]{32}$/.test(layoutId)) return undefined;
  return { layoutId, corrections: correctionsIn(form) };
}

/** Writes corrections as the query string of these fields, in which form the log stores them. */
export function mappingText({ columns, currency, ...marks }: ColumnMapping = { columns: {} }): string {
  const fields = Object.entries({ ...columns, ...marks, accountCurrency: currency });
  return new URLSearchParams(
    fields.flatMap(([name, value]) => (value === undefined ? [] : [[name, `${value}`] as [string, string]])),
  ).toString();
}

export function correctionsIn(fields: FormData | URLSearchParams): ColumnMapping {
  const chosen = ROLES.filter((role) => /^(-1|\d\d?)$/.test(textOf(fields, role)));
  return {
    columns: Object.fromEntries(chosen.map((role) => [role, Number(textOf(fields, role))])),
    creditMark: textOf(fields, "creditMark").slice(0, MARK_LENGTH_MAX) || undefined,
    bookedMark: textOf(fields, "bookedMark").slice(0, MARK_LENGTH_MAX) || undefined,
    decimalMark: ([".", ","] as const).find((mark) => mark === textOf(fields, "decimalMark")),
    dateOrder: DATE_ORDERS.find((order) => order === textOf(fields, "dateOrder")),
    currency: /^[A-Z]{3}$/.exec(textOf(fields, "accountCurrency").toUpperCase())?.[0],
  };
}

function select(
  label: string,
  name: string,
  chosen: string,
  options: readonly (readonly [string, string])[],
): Html {
  return html`<label
    >${label}
    <select name="${name}">
      ${options.map(([value, text]) => html`<option value="${value}" ${value === chosen && "selected"}>${text}</option>`)}
    </select>
  </label>`;
}
