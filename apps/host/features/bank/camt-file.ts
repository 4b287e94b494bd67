import { type X2jOptions, XMLParser, XMLValidator } from "fast-xml-parser";
import { checkBalances, exact, exactText, totalOf } from "./balances.ts";
import {
  type BankEntry,
  BankFileError,
  type EntryKind,
  isIncoming,
  type Rows,
  type StatedAccount,
  type StatementLine,
} from "./bank-entry.ts";
import { ibanIn } from "@lockstep/domain/contract/values/iban";
import { idOf } from "./transfer-identity.ts";
import { decimalOf } from "./written-amount.ts";

export { idOf };

/** An element: its text, or its children by name. */
type Node = string | { readonly [name: string]: Node | readonly Node[] } | undefined;

const PARSER_OPTIONS: X2jOptions = {
  removeNSPrefix: true,
  ignoreAttributes: false,
  parseTagValue: false,
  parseAttributeValue: false,
  htmlEntities: true, // For references to characters by number.
};

/** Message and list of entries in camt.052, camt.053 and camt.054. */
const MESSAGES = [
  ["BkToCstmrAcctRpt", "Rpt"],
  ["BkToCstmrAcctRptV01", "Rpt"],
  ["BkToCstmrStmtV01", "Stmt"],
  ["BkToCstmrStmt", "Stmt"],
  ["BkToCstmrDbtCdtNtfctn", "Ntfctn"],
] as const;

/** Reads an ISO 20022 account report, statement or notification. @throws BankFileError */
export function rowsInCamt(text: string): Rows {
  const fault = XMLValidator.validate(text.trimStart());
  if (fault !== true) throw new BankFileError(`This is not a complete XML file: ${fault.err.msg}`);
  const documents = at(new XMLParser(PARSER_OPTIONS).parse(text) as Node, "Document");
  const lists = MESSAGES.flatMap((path) => documents.flatMap((document) => at(document, ...path)));
  if (lists.length === 0) {
    throw new BankFileError(
      "This XML file is not a bank statement. Ask the bank for camt.053, MT940 or CSV.",
    );
  }
  const lines = lists.flatMap((list) => at(list, "Ntry")).flatMap(linesOf);
  for (const list of lists) checkList(list);
  return { lines, skipped: [], accounts: lists.map(accountOf) };
}

export const linesInCamt = (text: string): StatementLine[] => [...rowsInCamt(text).lines];

function accountOf(list: Node): StatedAccount {
  const name = textAt(list, "Acct", "Id", "IBAN") || textAt(list, "Acct", "Id", "Othr", "Id");
  const balance = at(list, "Bal").find((each) => textAt(each, "Tp", "CdOrPrtry", "Cd") === "CLBD");
  if (balance === undefined) return { name };
  const day = (textAt(balance, "Dt", "Dt") || textAt(balance, "Dt", "DtTm")).slice(0, 10);
  return {
    name,
    closing: { day, decimal: exactText(signed(balance)), currency: currencyOf(at(balance, "Amt")[0]) },
  };
}

/** Checks a list that has an opening and a closing booked balance. */
function checkList(list: Node): void {
  const [opening, closing] = [/^(OPBD|PRCD)$/, /^CLBD$/].map((type) =>
    at(list, "Bal").find((balance) => type.test(textAt(balance, "Tp", "CdOrPrtry", "Cd"))),
  );
  if (opening === undefined || closing === undefined) return;
  const booked = at(list, "Ntry").filter(isBooked);
  checkBalances(
    signed(opening),
    booked.map((entry) => signed(entry)),
    signed(closing),
  );
}

/** Reads the amount of a balance or an entry, or that of one of an entry's transfers. */
function signed(node: Node, amount: Node = at(node, "Amt")[0], transfer: Node = node): bigint {
  return exact(decimalIn(amount), (textAt(transfer, "CdtDbtInd") || textAt(node, "CdtDbtInd")) === "DBIT");
}

function decimalIn(amount: Node): string {
  const decimal = /^[\d.]{1,30}$/.test(textOf(amount)) ? decimalOf(textOf(amount), ".") : undefined;
  if (decimal === undefined) throw new BankFileError(`The amount "${textOf(amount)}" is not a number.`);
  return decimal;
}

/** Later versions of the format have the status in an element of its own. */
const isBooked = (entry: Node): boolean =>
  /^(BOOK)?$/.test(textAt(entry, "Sts", "Cd") || textAt(entry, "Sts", "Prtry") || textAt(entry, "Sts"));

/** Reads the money that has arrived from such a file. @throws BankFileError */
export const entriesInCamt = (text: string): BankEntry[] => linesInCamt(text).filter(isIncoming);

/** An entry is one booking, which may stand for several transfers. */
function linesOf(entry: Node): StatementLine[] {
  const [total] = at(entry, "Amt");
  const transfers = at(entry, "NtryDtls", "TxDtls");
  const [first = entry] = transfers;
  const count = Math.max(transfers.length, Number(textAt(entry, "NtryDtls", "Btch", "NbOfTxs")));
  if (count <= 1) return [lineOf(entry, first, total, 0)];
  const amounts = transfers.map((transfer) =>
    [...at(transfer, "Amt"), ...at(transfer, "AmtDtls", "TxAmt", "Amt")].find(
      (amount) => currencyOf(amount) === currencyOf(total),
    ),
  );
  const isListed = transfers.length === count && !amounts.includes(undefined);
  if (
    isListed &&
    totalOf(transfers.map((transfer, nth) => signed(entry, amounts[nth], transfer))) === signed(entry)
  ) {
    return transfers.map((transfer, nth) => lineOf(entry, transfer, amounts[nth], nth));
  }
  const whole = lineOf(entry, entry, total, 0);
  return [isIncoming(whole) ? { ...whole, kind: "collective" } : whole];
}

function lineOf(entry: Node, transfer: Node, amount: Node, nth: number): StatementLine {
  const remittance = [
    ...at(transfer, "RmtInf", "Strd", "CdtrRefInf", "Ref"),
    ...at(transfer, "RmtInf", "Ustrd"),
  ];
  const added = [...at(transfer, "Refs", "EndToEndId"), ...at(entry, "AddtlNtryInf")];
  const [payer] = [
    ...at(transfer, "RltdPties", "Dbtr", "Nm"),
    ...at(transfer, "RltdPties", "Dbtr", "Pty", "Nm"),
  ];
  const ownReference = textAt(transfer, "Refs", "AcctSvcrRef");
  const reference = ownReference || textAt(entry, "AcctSvcrRef");
  const written = {
    bookedOn: (textAt(entry, "BookgDt", "Dt") || textAt(entry, "BookgDt", "DtTm")).slice(0, 10),
    amount: textOf(amount),
    currency: currencyOf(amount),
    payer: textOf(payer),
    text: joined([...remittance, ...added]),
  };
  const kind = kindOf(entry, transfer);
  return {
    ...written,
    id: idOf([reference, `${nth}`, ...Object.values(written)]),
    kind,
    ...(kind !== "incoming" && signed(entry, amount, transfer) > 0n && { isCredit: true }),
    decimal: decimalIn(amount),
    iban: ibanIn(textAt(transfer, "RltdPties", "DbtrAcct", "Id", "IBAN")),
    text: joined([
      written.text,
      ...at(transfer, "AddtlTxInf"),
      ...at(transfer, "RmtInf", "Strd", "AddtlRmtInf"),
    ]),
    purpose: joined(remittance) || written.text,
    bankReference: /^(|NONREF|NOTPROVIDED)$/.test(reference) ? "" : `${reference} ${nth}`,
  };
}

function kindOf(entry: Node, transfer: Node): EntryKind {
  if (!isBooked(entry)) return "pending";
  const direction = textAt(transfer, "CdtDbtInd") || textAt(entry, "CdtDbtInd");
  if (direction !== "CRDT" && direction !== "DBIT") {
    throw new BankFileError("An entry does not say whether it is a credit or a debit (CdtDbtInd).");
  }
  // A reversed debit is the venue's own money.
  const isReturned = /^(true|1)$/.test(textAt(entry, "RvslInd")) || at(transfer, "RtrInf").length > 0;
  return direction === "CRDT" && !isReturned ? "incoming" : "outgoing";
}

const currencyOf = (amount: Node): string | undefined =>
  typeof amount === "object" ? textOf(amount["@_Ccy"] as Node) || undefined : undefined;
const joined = (nodes: readonly Node[]): string => nodes.map(textOf).filter(Boolean).join(" ");

/** Lists the elements at a path. */
function at(node: Node, ...path: readonly string[]): Node[] {
  return path.reduce<Node[]>(
    (nodes, name) =>
      nodes.flatMap((each) => (typeof each === "object" ? ([each[name] ?? []].flat() as Node[]) : [])),
    [node],
  );
}

const textAt = (node: Node, ...path: readonly string[]): string => textOf(at(node, ...path)[0]);
const textOf = (node: Node): string =>
  typeof node === "object" ? textOf(node["#text"] as Node) : (node ?? "").trim();
