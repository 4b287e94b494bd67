import { ibanIn } from "@lockstep/domain/contract/values/iban";
import { kindOfBooked, type StatementLine } from "./bank-entry.ts";
import { BATCH_TYPE, DETAIL_NAMES, plain, RETURN_TYPE } from "./bank-words.ts";
import type { ColumnMapping } from "./column-mapping.ts";
import type { Row } from "./csv-rows.ts";
import type { Table } from "./csv-table.ts";
import { countIn, sepaDetails } from "./entry-details.ts";
import { referencesOf } from "./entry-references.ts";
import { withReleased } from "./fingerprints/released-line.ts";

type Detail = keyof typeof DETAIL_NAMES;

/** Reads the columns that describe a row, but change neither its amount nor its direction. */
export class CsvDetails {
  private readonly columns: Readonly<Record<Detail, readonly number[]>>;
  /** Beside a column for the other party, a plain "Name" is the account holder's. */
  private readonly isOwnName: boolean;

  constructor(
    { names }: Table,
    private readonly mapping: ColumnMapping,
  ) {
    // Payers write the purpose, so it cannot mark a return.
    const named = (pattern: RegExp): number[] =>
      names.flatMap((name, at) => (at !== mapping.columns.purpose && pattern.test(plain(name)) ? at : []));
    this.columns = Object.fromEntries(
      Object.entries(DETAIL_NAMES).map(([detail, pattern]) => [detail, named(pattern)]),
    ) as Record<Detail, number[]>;
    this.isOwnName =
      this.columns.counterparty.length > 0 && this.columns.name.includes(mapping.columns.payer ?? -1);
  }

  ownAccountOf(row: Row): string {
    return this.cell(row, "ownAccount");
  }

  /** Completes the line that the mapped columns give. */
  added(line: StatementLine, row: Row): StatementLine {
    const { kind, payer, purpose = "", decimal, isCredit = false } = line;
    const details = sepaDetails(purpose);
    // A column "Counterparty" has the name at one bank, and the account at another.
    const ibanAsName = /\d/.test(payer) ? ibanIn(payer) : undefined;
    const mapped = this.isOwnName || ibanAsName !== undefined ? "" : payer;
    const party = mapped || this.cell(row, this.columns.counterparty.length > 0 ? "counterparty" : "name");
    const payee = isCredit && this.mapping.columns.payer !== undefined ? "" : this.cell(row, "payee");
    const name = payee || party;
    const type = plain(this.cell(row, "type"));
    const isReturn = RETURN_TYPE.test(type) || /\w/.test(this.cell(row, "returnReason"));
    const isBatch = BATCH_TYPE.test(type) && name === "";
    return withReleased(
      {
        ...line,
        kind: kind === "pending" ? kind : isBatch ? "collective" : kindOfBooked(isCredit, isReturn),
        payer: name,
        iban: (isCredit ? undefined : ibanIn(this.cell(row, "payeeIban"))) ?? line.iban ?? ibanAsName,
        purpose: details.purpose || this.cell(row, "remark"),
        references: referencesOf({
          entry: row.cells[this.mapping.columns.entryId ?? -1],
          endToEnd: this.cell(row, "endToEnd") || details.endToEnd,
          paymentFile: [this.cell(row, "paymentFile"), details.paymentFile],
        }),
        ...(isReturn && { isReturn }),
        ...(isBatch && { batch: { booking: row.line, decimal, ...countIn(purpose) } }),
      },
      { kind, payer, purpose },
    );
  }

  private cell({ cells }: Row, detail: Detail): string {
    return cells[this.columns[detail].find((at) => cells[at]) ?? -1] ?? "";
  }
}
