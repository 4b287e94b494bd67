export const VENUE_IBAN = "DE89370400440532013000";
export const CUSTOMER_IBAN = "NL91ABNA0417164300";
export const FORMATS = ["camt", "mt940", "csv"] as const;

export interface Booking {
  readonly day: string;
  readonly cents: number;
  readonly text: string;
  /** True if it takes back an earlier booking. */
  readonly isReturn?: boolean;
}

/** The venue's account in a bank's own books. It shares no code with the readers and writers under test. */
export class BankAccount {
  readonly bookings: Booking[] = [];
  /** Day of the next bookings. */
  day: string = new Date().toISOString().slice(0, 10);
  readonly #fileIds = new Set<string>();

  get balance(): number {
    return sumOf(this.bookings);
  }

  book(cents: number, text: string, isReturn: boolean = false): Booking {
    this.bookings.push({ day: this.day, cents, text, isReturn });
    return this.bookings.at(-1)!;
  }

  /** Recalls a transfer, or returns a payout. */
  takeBack({ cents, text }: Booking): Booking {
    return this.book(-cents, text, true);
  }

  /** Pays the transfers of a pain.001 file, unless it has seen the file's id. */
  pay(xml: string): Booking[] {
    const valueOf = (name: string, text: string): string =>
      text.split(`</${name}>`, 1)[0]!.split(">").at(-1)!;
    if (this.#fileIds.has(valueOf("MsgId", xml))) return [];
    this.#fileIds.add(valueOf("MsgId", xml));
    const transfers = xml.split("<CdtTrfTxInf>").slice(1);
    return transfers.map((each) =>
      this.book(-Math.round(100 * Number(valueOf("InstdAmt", each))), valueOf("Ustrd", each)),
    );
  }

  /** Writes the statement of these days, as far as they are booked. */
  statement(format: (typeof FORMATS)[number], firstDay: string = "", lastDay: string = this.day): string {
    const rows = this.bookings.filter(({ day }) => day >= firstDay && day <= lastDay);
    const opening = sumOf(this.bookings.filter(({ day }) => day < firstDay));
    const closing = opening + sumOf(rows);
    if (format === "csv") {
      const line = ({ day, cents, text }: Booking): string =>
        `${day.split("-").toReversed().join(".")};${text};${cents < 0 ? "-" : ""}${written(cents, ",")};EUR`;
      return ["Buchungstag;Verwendungszweck;Betrag;Währung", ...rows.toReversed().map(line)].join("\r\n");
    }
    if (format === "mt940") {
      const short = (day: string): string => day.slice(2).replaceAll("-", "");
      const balance = (cents: number): string =>
        `${cents < 0 ? "D" : "C"}${short(lastDay)}EUR${written(cents, ",")}`;
      const mark = ({ cents, isReturn }: Booking): string =>
        isReturn ? (cents < 0 ? "RC" : "RD") : cents < 0 ? "D" : "C";
      const lines = rows.map(
        (row) => `:61:${short(row.day)}${mark(row)}${written(row.cents, ",")}NTRFNONREF\n:86:${row.text}`,
      );
      return [
        ":20:STATEMENT",
        `:25:${VENUE_IBAN}`,
        ":28C:1",
        `:60F:${balance(opening)}`,
        ...lines,
        `:62F:${balance(closing)}`,
        "-",
      ].join("\n");
    }
    const amount = (cents: number): string =>
      `<Amt Ccy="EUR">${written(cents, ".")}</Amt><CdtDbtInd>${cents < 0 ? "DBIT" : "CRDT"}</CdtDbtInd>`;
    const balance = (type: string, cents: number): string =>
      `<Bal><Tp><CdOrPrtry><Cd>${type}</Cd></CdOrPrtry></Tp>${amount(cents)}<Dt><Dt>${lastDay}</Dt></Dt></Bal>`;
    const entries = rows.map(
      (
        row,
      ) => `<Ntry>${amount(row.cents)}<Sts>BOOK</Sts><BookgDt><Dt>${row.day}</Dt></BookgDt><AcctSvcrRef>B${this.bookings.indexOf(row)}</AcctSvcrRef>
<NtryDtls><TxDtls><RmtInf><Ustrd>${row.text}</Ustrd></RmtInf>${row.isReturn ? "<RtrInf><Rsn><Cd>AC04</Cd></Rsn></RtrInf>" : ""}</TxDtls></NtryDtls></Ntry>`,
    );
    return `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.02"><BkToCstmrStmt><Stmt><Acct><Id><IBAN>${VENUE_IBAN}</IBAN></Id></Acct>
${balance("OPBD", opening)}${balance("CLBD", closing)}${entries.join("\n")}</Stmt></BkToCstmrStmt></Document>`;
  }
}

export const sumOf = (bookings: readonly Booking[]): number =>
  bookings.reduce((sum, { cents }) => sum + cents, 0);
const written = (cents: number, mark: string): string =>
  (Math.abs(cents) / 100).toFixed(2).replace(".", mark);
