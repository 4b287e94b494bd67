import { createHash } from "node:crypto";
import { createRequire } from "node:module";
import type * as xml from "fast-xml-parser";
import { type BankEntry, BankFileError } from "./bank-entry.ts";

/** An element: its text, or its children by name. */
type Node = string | { readonly [name: string]: Node | readonly Node[] } | undefined;

const PARSER_OPTIONS: xml.X2jOptions = {
  removeNSPrefix: true,
  ignoreAttributes: false,
  parseTagValue: false,
  parseAttributeValue: false,
};

/**
 * Reads the money that arrived from an account statement by ISO 20022, CAMT.053. An entry may stand for several transfers.
 *
 * @throws BankFileError
 */
export function entriesInCamt(text: string): BankEntry[] {
  // Loaded when a file needs it: every gateway has this module.
  const { XMLParser, XMLValidator } = createRequire(import.meta.url)("fast-xml-parser") as typeof xml;
  const fault = XMLValidator.validate(text);
  if (fault !== true) throw new BankFileError(`this is not a complete XML file: ${fault.err.msg}`);
  const [message] = at(new XMLParser(PARSER_OPTIONS).parse(text) as Node, "Document", "BkToCstmrStmt");
  if (message === undefined) {
    throw new BankFileError("this XML file is no account statement: ask the bank for CAMT.053, or for CSV");
  }
  return at(message, "Stmt", "Ntry")
    .filter((entry) => textAt(entry, "CdtDbtInd") === "CRDT" && isBooked(entry) && !isReversal(entry))
    .flatMap((entry) => {
      const transfers = at(entry, "NtryDtls", "TxDtls");
      return transfers.length === 0
        ? [entryOf(entry, entry, 0)]
        : transfers.map((one, nth) => entryOf(entry, one, nth));
    });
}

function entryOf(entry: Node, transfer: Node, nth: number): BankEntry {
  // A single transfer has no amount of its own.
  const amount = [transfer, entry].flatMap((each) => [
    ...at(each, "Amt"),
    ...at(each, "AmtDtls", "TxAmt", "Amt"),
  ])[0];
  const purpose = [
    ...at(transfer, "RmtInf", "Strd", "CdtrRefInf", "Ref"),
    ...at(transfer, "RmtInf", "Ustrd"),
    ...at(transfer, "Refs", "EndToEndId"),
    ...at(entry, "AddtlNtryInf"),
  ];
  const [payer] = [
    ...at(transfer, "RltdPties", "Dbtr", "Nm"),
    ...at(transfer, "RltdPties", "Dbtr", "Pty", "Nm"),
  ];
  const reference = textAt(transfer, "Refs", "AcctSvcrRef") || textAt(entry, "AcctSvcrRef");
  const written = {
    bookedOn: (textAt(entry, "BookgDt", "Dt") || textAt(entry, "BookgDt", "DtTm")).slice(0, 10),
    amount: textOf(amount),
    currency: typeof amount === "object" ? textOf(amount["@_Ccy"] as Node) : undefined,
    payer: textOf(payer),
    text: purpose.map(textOf).filter(Boolean).join(" "),
  };
  return { id: idOf([reference, `${nth}`, ...Object.values(written)]), ...written };
}

/** Makes an identifier that the ticket office can store as the reference of a charge. */
export function idOf(parts: readonly (string | undefined)[]): string {
  return `bank ${createHash("sha256").update(JSON.stringify(parts)).digest("hex").slice(0, 32)}`;
}

const isReversal = (entry: Node): boolean => textAt(entry, "RvslInd") === "true";
/** Pending entries come again when they are booked. Later versions of the format have the state in an element. */
const isBooked = (entry: Node): boolean =>
  /^(BOOK)?$/.test(textAt(entry, "Sts", "Cd") || textAt(entry, "Sts"));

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
