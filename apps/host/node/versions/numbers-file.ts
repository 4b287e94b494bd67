import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { basename, dirname, join, sep } from "node:path";
import { fileURLToPath } from "node:url";
import type { Contract } from "@lockstep/domain/contract/contract";
import type { AnyDeclaration } from "@lockstep/domain/contract/services/declaration/any-declaration";
import { declaredContract } from "@lockstep/domain/contract/services/declaration/declared-contract";
import { lostFields } from "@lockstep/domain/contract/services/declaration/lost-fields";
import { numbered, type Numbers } from "@lockstep/domain/contract/services/declaration/numbers";
import { contractShape } from "@lockstep/domain/contract/wire/schema/contract-shape";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { Application } from "../../application.ts";
import { fingerprintOf } from "./contract-fingerprint.ts";

const ENDING = ".numbers.json";
/** Services of applications begin here, behind those of the package. */
const SCHEMA_ID_MIN = 100;

/**
 * Returns the path of the file beside a service's source; its compiled module may be in `dist`.
 *
 * @param service name of the file; by default that of the module
 */
export function numbersPathOf(module: string, service?: string): string {
  const file = fileURLToPath(module);
  const folder = dirname(file);
  const name = service === undefined ? basename(file).replace(/\.m?[jt]s$/, ENDING) : service + ENDING;
  return join(sourceFolderOf(folder), name);
}

/** Maps `dist` and `dist/extensions` to the folders of their sources. A package has no sources. */
function sourceFolderOf(folder: string): string {
  const parts = folder.split(sep);
  const at = parts.lastIndexOf("dist");
  const dist = parts.slice(0, at + 1).join(sep);
  const root = at < 0 ? undefined : sourceRootOf(dist);
  if (root !== undefined) return join(dist, root, ...parts.slice(at + 1));
  if (basename(folder) === "dist") return dirname(folder);
  const source = parts.toSpliced(at, 1).join(sep);
  return at >= 0 && existsSync(source) ? source : folder;
}

/** Reads the path from `dist` to the folder that it mirrors, which `lockstep dev` notes if that is not its parent. */
function sourceRootOf(dist: string): string | undefined {
  const path = join(dist, "package.json");
  if (!existsSync(path)) return undefined;
  return (JSON.parse(readFileSync(path, "utf8")) as { readonly sourceRoot?: string }).sourceRoot;
}

/** Contract of a declared service, with its numbers and the file that should have them. */
export interface Numbered {
  readonly contract: Contract;
  readonly numbers: Numbers;
  readonly text: string;
}

/** Describes a declared service for `Application.numbers`. */
export function numbersMember(
  declaration: AnyDeclaration,
  { numbers, text }: Numbered,
  path: string,
): NonNullable<Application["numbers"]> {
  const { schemaId, version } = numbers;
  const lost = lostFields(declaration, numbers);
  return { path, text, service: { name: declaration.name, schemaId, version, lost } };
}

/** Numbers the parts of a declaration that are not in the file yet. Each change of the contract is a version. */
export function numbersFor(declaration: AnyDeclaration, path: string): Numbered {
  return numberedAfter(declaration, readNumbers(path) ?? noNumbers(nextSchemaId(dirname(path))));
}

export function readNumbers(path: string): Numbers | undefined {
  return existsSync(path) ? (JSON.parse(readFileSync(path, "utf8")) as Numbers) : undefined;
}

/** @param amend adds further parts of the next version; it returns its argument if there are none */
export function numberedAfter(
  declaration: AnyDeclaration,
  known: Numbers,
  amend: (numbers: Numbers) => Numbers = (numbers) => numbers,
): Numbered {
  const { version: least = 1 } = declaration;
  const numbers = amend(numbered(declaration, known));
  const contract = declaredContract(declaration, { ...numbers, version: Math.max(numbers.version, 1) });
  if (numbers === known && known.contract === fingerprintIn(contract) && least <= known.version) {
    return { contract, numbers, text: textOf(numbers) };
  }
  return withFingerprint(declaration, { ...numbers, version: Math.max(known.version + 1, least) });
}

function withFingerprint(declaration: AnyDeclaration, numbers: Numbers): Numbered {
  const contract = declaredContract(declaration, numbers);
  const complete = { ...numbers, contract: fingerprintIn(contract) };
  return { contract, numbers: complete, text: textOf(complete) };
}

/** Identifies a contract in any version: a developer may raise the number for a change of behaviour alone. */
const fingerprintIn = (contract: Contract): string =>
  fingerprintOf(contractShape({ ...contract, version: 0 }));

/**
 * Writes the numbers of a service that has new parts.
 *
 * @param isProduction refuses instead: the numbers must be the same on all nodes, and in the next build
 * @returns the files that it has written
 * @throws CodedError
 */
export function keepNumbers(application: Application, isProduction: boolean): string[] {
  return [application, ...(application.features ?? [])].flatMap(({ numbers }) =>
    numbers !== undefined && keepFile(numbers, isProduction) ? [numbers.path] : [],
  );
}

function keepFile({ path, text }: NonNullable<Application["numbers"]>, isProduction: boolean): boolean {
  if (existsSync(path) && readFileSync(path, "utf8") === text) return false;
  if (isProduction) {
    throw new CodedError(
      "NUMBERS_MISSING",
      `${path} lacks the numbers of new messages or fields: run lockstep numbers, and commit the file`,
    );
  }
  const draft = `${path}.${process.pid}`;
  writeFileSync(draft, text);
  renameSync(draft, path); // Another node of this machine may read the file.
  return true;
}

function nextSchemaId(folder: string): number {
  const files = existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith(ENDING)) : [];
  const taken = files.map(
    (name) => (JSON.parse(readFileSync(join(folder, name), "utf8")) as Numbers).schemaId,
  );
  return Math.max(SCHEMA_ID_MIN - 1, ...taken) + 1;
}

export function noNumbers(schemaId: number): Numbers {
  return { schemaId, version: 0, messages: {}, former: [], rejections: {}, state: {} };
}

/** Writes each message and each part of the state on a line of its own, so that changes are easy to read. */
function textOf(numbers: Numbers): string {
  const lines = Object.entries(numbers).map(([name, part]) => `  ${JSON.stringify(name)}: ${partText(part)}`);
  return `{\n${lines.join(",\n")}\n}\n`;
}

function partText(part: unknown): string {
  if (typeof part !== "object" || part === null) return JSON.stringify(part);
  const isList = Array.isArray(part);
  const lines = Object.entries(part).map(([name, value]) =>
    isList ? `    ${JSON.stringify(value)}` : `    ${JSON.stringify(name)}: ${JSON.stringify(value)}`,
  );
  if (lines.length === 0) return isList ? "[]" : "{}";
  return [isList ? "[" : "{", lines.join(",\n"), isList ? "  ]" : "  }"].join("\n");
}
