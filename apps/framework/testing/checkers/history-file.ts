import { closeSync, openSync, readFileSync, writeSync } from "node:fs";
import type { RecordedHistory, RecordedOperation } from "./recorded-operation.ts";

/** The first line of a history file. */
export interface HistoryHeader {
  readonly format: typeof FORMAT;
  readonly isLogKnown: boolean;
  /** Objects by the names that operations use, each with its model and parameters. */
  readonly objects: Readonly<Record<string, ModelChoice>>;
}

export interface ModelChoice {
  readonly model: string;
  readonly [parameter: string]: unknown;
}

export interface HistoryFile extends RecordedHistory {
  readonly header: HistoryHeader;
}

const FORMAT = "lockstep history 1";
const KINDS = ["command", "query", "local query"];
const MEMBERS = [
  "object",
  "client",
  "id",
  "kind",
  "input",
  "calledAt",
  "returnedAt",
  "position",
  "term",
  "output",
];

/** The file is not a history, or is incomplete. */
export class HistoryFileError extends Error {
  override readonly name = "HistoryFileError";
  readonly code = "HISTORY_FILE";
}

/**
 * Writes a history, one operation per line. An operation is written when it ends; one that never ends is written at the
 * end of the run, because a missing operation makes others look impossible.
 */
export class HistoryWriter {
  private readonly file: number;

  constructor(path: string, header: Omit<HistoryHeader, "format">) {
    this.file = openSync(path, "w");
    this.line({ format: FORMAT, ...header });
  }

  write(operation: RecordedOperation): void {
    this.line(operation);
  }

  close(): void {
    closeSync(this.file);
  }

  private line(value: unknown): void {
    writeSync(this.file, `${JSON.stringify(value)}\n`);
  }
}

/** @throws HistoryFileError with the line and the mistake; ENOENT */
export function readHistoryFile(path: string): HistoryFile {
  return parseHistory(readFileSync(path, "utf8"), path);
}

/**
 * @param path for messages
 * @param parseJson may be stricter than the language's own function
 * @throws HistoryFileError with the line and the mistake
 */
export function parseHistory(
  text: string,
  path: string,
  parseJson: (line: string) => unknown = JSON.parse,
): HistoryFile {
  const lines = text.split(/\r\n?|\n/).flatMap((line, at) => {
    const where = { at: at + 1, where: `${path}:${at + 1}` };
    return line.trim() === "" ? [] : [{ ...where, value: parseLine(line, where.where, parseJson) }];
  });
  const header = asHeader(lines[0]?.value, path);
  const operations = lines.slice(1).map(({ value, where }) => asOperation(value, header, where));
  checkUnique(operations, lines.slice(1), path);
  return { header, isLogKnown: header.isLogKnown, operations };
}

function parseLine(
  line: string,
  where: string,
  parseJson: (line: string) => unknown,
): Record<string, unknown> {
  let reason = "";
  try {
    const value = parseJson(line);
    if (typeof value === "object" && value !== null && !Array.isArray(value)) {
      return value as Record<string, unknown>;
    }
  } catch (error) {
    reason = ` (${(error as Error).message})`;
  }
  throw new HistoryFileError(`${where}: not an object of JSON, or not a whole one${reason}`);
}

function asHeader(value: Record<string, unknown> | undefined, path: string): HistoryHeader {
  if (value?.["format"] !== FORMAT) {
    throw new HistoryFileError(`${path}: its first line has to hold "format": "${FORMAT}"`);
  }
  const { isLogKnown, objects } = value;
  if (typeof isLogKnown !== "boolean") throw new HistoryFileError(`${path}:1: isLogKnown is true or false`);
  const isChoice = (choice: unknown): boolean =>
    typeof choice === "object" && choice !== null && typeof (choice as ModelChoice).model === "string";
  if (typeof objects !== "object" || objects === null || !Object.values(objects).every(isChoice)) {
    throw new HistoryFileError(`${path}:1: objects has a model for each name`);
  }
  return value as unknown as HistoryHeader;
}

function asOperation(
  value: Record<string, unknown>,
  header: HistoryHeader,
  where: string,
): RecordedOperation {
  const demand = (isRight: boolean, what: string): void => {
    if (!isRight) throw new HistoryFileError(`${where}: ${what}`);
  };
  const unknown = Object.keys(value).find((member) => !MEMBERS.includes(member));
  demand(unknown === undefined, `there is no member ${unknown}, but ${MEMBERS.join(", ")}`);
  const { object, client, id, kind, calledAt, returnedAt, position, term, output } = value;
  demand(typeof object === "string" && Object.hasOwn(header.objects, object), "object is one of line 1");
  demand(typeof id === "string" && id !== "", "id is a text");
  demand(isWhole(client), "client is a whole number");
  demand(KINDS.includes(kind as string), `kind is one of ${KINDS.join(", ")}`);
  demand("input" in value, "there is no input");
  demand(Number.isFinite(calledAt), "calledAt is a number");
  demand(
    returnedAt === undefined || (Number.isFinite(returnedAt) && Number(returnedAt) >= Number(calledAt)),
    "returnedAt is a number from calledAt on, or absent",
  );
  demand(returnedAt === undefined || output !== undefined, "what returned has an output");
  demand(position === undefined || isWhole(position), "position is a whole number, or absent");
  demand(term === undefined || isWhole(term), "term is a whole number, or absent");
  return value as unknown as RecordedOperation;
}

function isWhole(value: unknown): boolean {
  return Number.isSafeInteger(value) && Number(value) >= 0;
}

function checkUnique(
  operations: readonly RecordedOperation[],
  lines: readonly { readonly at: number }[],
  path: string,
): void {
  const known = new Map<string, number>();
  for (const [nth, { object, id }] of operations.entries()) {
    const { at } = lines[nth]!;
    const key = `${object} ${id}`;
    const before = known.get(key);
    if (before !== undefined) {
      throw new HistoryFileError(`${path}:${at}: id ${id} of ${object} is that of line ${before}`);
    }
    known.set(key, at);
  }
}
