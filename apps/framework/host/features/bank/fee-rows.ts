/*
 * Some banks, such as Revolut, write a transfer and its fee in one row. The fee becomes a row of its own, so that the transfer
 * keeps the amount that its payer has sent. Others have a column for a fee that the amount already includes, and only the
 * balances tell the two kinds apart.
 */
import { FEE_NAME, NET_AMOUNT, plain } from "./bank-words.ts";
import type { ColumnMapping } from "./column-mapping.ts";
import type { Row } from "./csv-rows.ts";
import type { Table } from "./csv-table.ts";
import { writtenAmount, type WrittenAmount } from "./written-amount.ts";

/**
 * Lists the ways to read the fees of a table, the likeliest first. The last is the table as it is.
 *
 * @param isEntry false for a row that may be a balance or a total
 */
export function withFeeRows(
  table: Table,
  { columns }: ColumnMapping,
  isEntry: (row: Row) => boolean,
): Table[] {
  const feeAt = table.names.findIndex((name) => FEE_NAME.test(plain(name)));
  const { amount: amountAt, direction, purpose } = columns;
  const isApart = feeAt >= 0 && amountAt !== undefined && amountAt !== feeAt && direction === undefined;
  if (!isApart || NET_AMOUNT.test(plain(table.names[amountAt] ?? ""))) return [table];
  const fees = new Map<Row, WrittenAmount>();
  for (const row of table.rows) {
    const fee = writtenAmount(row.cells[feeAt] ?? "");
    if (fee !== undefined && /[1-9]/.test(fee.digits) && isEntry(row)) fees.set(row, fee);
  }
  const [first] = fees.values();
  if (first === undefined) return [table];

  // It has no other text, in which a reference would make it the recall of its transfer.
  const kept = [columns.date, columns.status, columns.currency, columns.balance];
  const feeRowOf = ({ line, cells }: Row, amount: string): Row => {
    const own = cells.map((cell, at) => (kept.includes(at) ? cell : ""));
    own[purpose ?? feeAt] = table.names[feeAt]!;
    own[amountAt] = amount;
    return { line, cells: own };
  };
  // Banks sign a charge either way, and its refund the other way.
  const readAs = (isChargeNegative: boolean): Table => ({
    ...table,
    rows: table.rows.flatMap((row) => {
      const fee = fees.get(row);
      if (fee === undefined) return row;
      const sign = (fee.sign === "-") === isChargeNegative ? "-" : "+";
      return [row, feeRowOf(row, `${sign}${fee.digits} ${fee.currency ?? ""}`.trim())];
    }),
  });
  return [readAs(first.sign === "-"), readAs(first.sign !== "-"), table];
}
