import { type X2jOptions, XMLParser, XMLValidator } from "fast-xml-parser";
import { checkBalances, exact, exactText, totalOf } from "./balances.ts";
import {
  type BankEntry,
  BankFileError,
  kindOfBooked,
  type Rows,
  type StatedAccount,
  type StatedBalance,
  type StatementFormat,
  type StatementLine,
} from "./bank-entry.ts";
import { ibanIn } from "@lockstep/domain/contract/values/iban";
import { referencesOf } from "./entry-references.ts";
import { asReleased, withReleased, withReleasedWhole } from "./fingerprints/released-line.ts";
import { idOf } from "./transfer-identity.ts";
import { decimalOf } from "./written-amount.ts";

/** An element: its text, or its children by name. */
type Node = string | { readonly [name: string]: Node | readonly Node[] } | undefined;

const PARSER_OPTIONS: X2jOptions = {
  removeNSPrefix: true,
  ignoreAttributes: false,
  parseTagValue: false,
  parseAttributeValue: false,
  jPath: false, // Saves writing out the path of every element.
  htmlEntities: true, // For references to characters by number.
};

const DEPTH_MAX = 64;
/** Elements and attributes. Those of a statement take 20 bytes or more on average, and a file has at most 20 MB. */
const NODES_MAX = 1_000_000;

/** Message and list of entries in each format. */
const MESSAGES = [
  ["camt.052", "BkToCstmrAcctRpt", "Rpt"],
  ["camt.052", "BkToCstmrAcctRptV01", "Rpt"],
  ["camt.053", "BkToCstmrStmtV01", "Stmt"],
  ["camt.053", "BkToCstmrStmt", "Stmt"],
  ["camt.054", "BkToCstmrDbtCdtNtfctn", "Ntfctn"],
] as const;
/** Sub-families of bank transaction codes for returned and reversed transfers and direct debits. */
const RETURN_CODES = new Set(["RRTN", "RPCR", "ARET", "AREV", "UPDD", "PRDD", "RCDD"]);

/** An entry with its place in the file. */
interface Booking {
  readonly entry: Node;
  readonly number: number;
  readonly statement: number;
  readonly ownAccount: string;
}

/** Reads an ISO 20022 account report, statement or notification. @throws BankFileError */
export function rowsInCamt(text: string): Rows {
  checkOutline(text);
  if (XMLValidator.validate(text.trimStart()) !== true) {
    throw new BankFileError("This is not a complete XML file: it is cut off or damaged. Download it again.");
  }
  const documents = at(new XMLParser(PARSER_OPTIONS).parse(text) as Node, "Document");
  const lists = MESSAGES.flatMap(([format, ...path]) =>
    documents.flatMap((document) => at(document, ...path)).map((list) => ({ format, list })),
  );
  if (lists.length === 0) {
    throw new BankFileError(
      "This XML file is not a bank statement. Ask the bank for camt.053, MT940 or CSV.",
    );
  }
  const accounts = lists.map(({ list, format }) => accountOf(list, format));
  const lines = lists
    .flatMap(({ list }, statement) => at(list, "Ntry").map((entry) => ({ entry, statement })))
    .flatMap(({ entry, statement }, number) =>
      linesOf({ entry, number, statement, ownAccount: accounts[statement]!.name }),
    );
  return { lines, skipped: [], accounts };
}

/** Refuses XML whose tree would not fit in memory, before it is parsed. @throws BankFileError */
function checkOutline(text: string): void {
  let [depth, nodes] = [0, 0];
  for (const [mark] of text.matchAll(/<[/?!]?|\/>|=\s*["']/g)) {
    if (mark === "<") depth++;
    if (mark === "</" || mark === "/>") depth--;
    else nodes++;
    if (depth > DEPTH_MAX) {
      throw new BankFileError(`This XML file is nested more than ${DEPTH_MAX} levels deep.`);
    }
    if (nodes > NODES_MAX) {
      throw new BankFileError(`This XML file has more than ${NODES_MAX} elements. Upload a shorter period.`);
    }
  }
}

/** @throws BankFileError if the booked entries do not lead from the opening balance to the closing balance */
function accountOf(list: Node, format: StatementFormat): StatedAccount {
  const name = textAt(list, "Acct", "Id", "IBAN") || textAt(list, "Acct", "Id", "Othr", "Id");
  const balances = (...types: string[]): Node[] =>
    at(list, "Bal").filter((each) => types.includes(typeOf(each)));
  const [[first], [last], interim] = [balances("OPBD", "PRCD"), balances("CLBD"), balances("ITBD")];
  const movements = at(list, "Ntry")
    .filter(isBooked)
    .map((entry) => signed(entry));
  if (first && last) checkBalances(signed(first), movements, signed(last));
  const closing = last ?? interim.pop();
  const opening = first ?? interim[0];
  // An intraday report may have the morning's balance, but only the entries since the previous report.
  const isWhole = opening && (!closing || signed(opening) + totalOf(movements) === signed(closing));
  return {
    name,
    format,
    ...(isWhole && { opening: balanceOf(opening, false) }),
    ...(closing && { closing: balanceOf(closing, format === "camt.052") }),
  };
}

const typeOf = (balance: Node): string => textAt(balance, "Tp", "CdOrPrtry", "Cd");
const dayAt = (node: Node, name: string): string =>
  (textAt(node, name, "Dt") || textAt(node, name, "DtTm")).slice(0, 10);

function balanceOf(balance: Node, isIntraday: boolean): StatedBalance {
  const isInterim =
    isIntraday || typeOf(balance) === "ITBD" || textAt(balance, "Tp", "SubTp", "Cd") === "INTM";
  return {
    day: dayAt(balance, "Dt"),
    decimal: exactText(signed(balance)),
    currency: currencyOf(at(balance, "Amt")[0]),
    ...(isInterim && { isInterim }),
  };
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

/** An entry is one booking, which may stand for several transfers. Its lines always sum to its amount. */
function linesOf(booking: Booking): StatementLine[] {
  const { entry } = booking;
  const [total] = at(entry, "Amt");
  const [transfers, batches] = [at(entry, "NtryDtls", "TxDtls"), at(entry, "NtryDtls", "Btch")];
  const stated = batches.reduce<number>((sum, each) => sum + (Number(textAt(each, "NbOfTxs")) || 0), 0);
  const count = Math.max(transfers.length, stated);
  if (count === 1 || count + batches.length === 0) return [lineOf(booking, transfers[0] ?? entry, total, 0)];

  const batch = { booking: booking.number, ...(count > 0 && { count }), decimal: decimalIn(total) };
  const details = transfers.flatMap((transfer, nth) => {
    const amount = [...at(transfer, "Amt"), ...at(transfer, "AmtDtls", "TxAmt", "Amt")].find(
      (each) => currencyOf(each) === currencyOf(total),
    );
    return amount === undefined ? [] : { ...lineOf(booking, transfer, amount, nth, transfer), batch };
  });
  const rest = signed(entry) - totalOf(details.map(({ decimal, isCredit }) => exact(decimal, !isCredit)));
  const areAllListed = count > 0 && details.length === count;
  if (areAllListed && rest === 0n) return details;

  const sum = lineOf(booking, entry, total, 0);
  const { kind: formerKind } = asReleased(sum);
  const whole: StatementLine = {
    ...sum,
    kind: isBooked(entry) ? "collective" : "pending",
    references: referencesOf({
      ...sum.references,
      paymentFile: fileIdsIn([...batches, ...at(entry, "NtryDtls", "TxDtls", "Refs")]),
    }),
    batch,
    released: { ...sum.released, kind: formerKind === "incoming" && count > 0 ? "collective" : formerKind },
  };
  // Details that contradict their booking are not believed.
  const isExplained = areAllListed
    ? [[entry], transfers].some((each) => chargesOf(each) === -rest)
    : rest * signed(entry) > 0n;
  if (details.length === 0 || !isExplained) return [whole];
  const amount = exactText(rest < 0n ? -rest : rest);
  const others: StatementLine = {
    ...whole,
    amount,
    decimal: decimalIn(amount),
    batch: { ...batch, isRest: true },
  };
  return withReleasedWhole(details, areAllListed ? asCharges(others) : others, whole);
}

function asCharges({ isCredit: _isCredit, isReturn: _isReturn, ...line }: StatementLine): StatementLine {
  return {
    ...line,
    kind: line.kind === "pending" ? "pending" : "outgoing",
    text: "Bank charges",
    purpose: "Bank charges",
  };
}

function chargesOf(nodes: readonly Node[]): bigint {
  const amounts = nodes.flatMap((node) => {
    const single = [...at(node, "Chrgs", "Amt"), ...at(node, "Chrgs", "Rcrd", "Amt")];
    return single.length > 0 ? single : at(node, "Chrgs", "TtlChrgsAndTaxAmt");
  });
  return totalOf(amounts.map((amount) => exact(decimalIn(amount))));
}

const fileIdsIn = (nodes: readonly Node[]): string[] =>
  nodes.flatMap((node) => [textAt(node, "MsgId"), textAt(node, "PmtInfId")]);

/** @param owner the element that the amount belongs to, and that has its direction */
function lineOf(
  booking: Booking,
  transfer: Node,
  amount: Node,
  nth: number,
  owner: Node = booking.entry,
): StatementLine {
  const { entry, statement, ownAccount } = booking;
  const remittance = [
    ...at(transfer, "RmtInf", "Strd", "CdtrRefInf", "Ref"),
    ...at(transfer, "RmtInf", "Ustrd"),
  ];
  const added = [...at(transfer, "Refs", "EndToEndId"), ...at(entry, "AddtlNtryInf")];
  const notes = [...at(transfer, "AddtlTxInf"), ...at(transfer, "RmtInf", "Strd", "AddtlRmtInf")];
  const ownReference = textAt(transfer, "Refs", "AcctSvcrRef");
  const reference = ownReference || textAt(entry, "AcctSvcrRef");
  const written = {
    bookedOn: dayAt(entry, "BookgDt"),
    amount: textOf(amount),
    currency: currencyOf(amount),
    payer: nameOf(transfer, "Dbtr"),
    text: joined([...remittance, ...added]),
  };
  const direction = textAt(owner, "CdtDbtInd") || textAt(entry, "CdtDbtInd") || textAt(transfer, "CdtDbtInd");
  if (isBooked(entry) && direction !== "CRDT" && direction !== "DBIT") {
    throw new BankFileError("An entry does not say whether it is a credit or a debit (CdtDbtInd).");
  }
  const isCredit = direction !== "DBIT";
  const isMarked = /^(true|1)$/.test(textAt(entry, "RvslInd")) || at(transfer, "RtrInf").length > 0;
  const isReturn =
    isMarked ||
    [entry, transfer].some((each) => RETURN_CODES.has(textAt(each, "BkTxCd", "Domn", "Fmly", "SubFmlyCd")));
  const valuedOn = dayAt(entry, "ValDt");
  const line: StatementLine = {
    bookedOn: written.bookedOn || valuedOn,
    valuedOn,
    amount: written.amount,
    currency: written.currency,
    id: idOf([reference, `${nth}`, ...Object.values(written)]),
    kind: isBooked(entry) ? kindOfBooked(isCredit, isReturn) : "pending",
    decimal: decimalIn(amount),
    place: `entry ${booking.number + 1}`,
    statement,
    references: referencesOf({
      entry: textAt(entry, "AcctSvcrRef"),
      transaction: ownReference,
      endToEnd: textAt(transfer, "Refs", "EndToEndId"),
      others: [textAt(transfer, "Refs", "UETR"), textAt(transfer, "Refs", "TxId")],
      paymentFile: fileIdsIn([...at(transfer, "Refs"), ...at(entry, "NtryDtls", "Btch")]),
    }),
    text: joined([written.text, ...notes]),
    purpose: joined(remittance) || joined(notes) || textAt(entry, "AddtlNtryInf"),
    bankReference: /^(|NONREF|NOTPROVIDED)$/.test(reference) ? "" : `${reference} ${nth}`,
    ...otherParty(transfer, isCredit, isReturn, ownAccount),
    ...(isCredit && { isCredit }),
    ...(isReturn && { isReturn }),
  };
  const wasCredit = (textAt(transfer, "CdtDbtInd") || direction) === "CRDT";
  return withReleased(line, {
    bookedOn: written.bookedOn,
    payer: written.payer,
    purpose: joined(remittance) || written.text,
    kind: isBooked(entry) ? kindOfBooked(wasCredit, isMarked) : "pending",
  });
}

/** A return keeps the roles of the transfer that it takes back, but some banks swap them. */
function otherParty(
  transfer: Node,
  isCredit: boolean,
  isReturn: boolean,
  ownAccount: string,
): Pick<BankEntry, "payer" | "iban"> {
  const party = (role: string): Pick<BankEntry, "payer" | "iban"> => ({
    payer: nameOf(transfer, role),
    iban: ibanIn(textAt(transfer, "RltdPties", `${role}Acct`, "Id", "IBAN")),
  });
  if (!isReturn) return party(isCredit ? "Dbtr" : "Cdtr");
  const parties = (isCredit ? ["Cdtr", "Dbtr"] : ["Dbtr", "Cdtr"])
    .map(party)
    .filter(({ iban }) => iban !== ownAccount);
  return parties.find(({ iban }) => iban) ?? parties.find(({ payer }) => payer) ?? { payer: "" };
}

const nameOf = (transfer: Node, role: string): string =>
  textAt(transfer, "RltdPties", role, "Nm") || textAt(transfer, "RltdPties", role, "Pty", "Nm");
const currencyOf = (amount: Node): string | undefined =>
  typeof amount === "object" ? textOf(amount["@_Ccy"] as Node) || undefined : undefined;
const joined = (nodes: readonly Node[]): string => nodes.map(textOf).filter(Boolean).join(" ");

/** Lists the elements at a path. */
function at(node: Node, ...path: readonly string[]): Node[] {
  let nodes = [node];
  for (const name of path) {
    const children: Node[] = [];
    for (const each of nodes) {
      const child = typeof each === "object" ? each[name] : undefined;
      if (Array.isArray(child)) for (const one of child as Node[]) children.push(one);
      else if (child !== undefined) children.push(child as Node);
    }
    nodes = children;
  }
  return nodes;
}

const textAt = (node: Node, ...path: readonly string[]): string => textOf(at(node, ...path)[0]);
const textOf = (node: Node): string =>
  typeof node === "object" ? textOf(node["#text"] as Node) : (node ?? "").trim();
