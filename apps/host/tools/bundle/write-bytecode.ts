import { existsSync } from "node:fs";
import { setFlagsFromString } from "node:v8";
import { Archive, writeArchive } from "../../node/bundle/archive.ts";
import { bytecodePath, compileChunk } from "../../node/bundle/bundle.ts";

/** Compiles every function of the chunks, for programs that have the V8 version and flags of this one. */
export function writeBytecode(names: readonly string[], codeOf: (name: string) => Buffer): void {
  const stored = existsSync(bytecodePath()) ? new Archive(bytecodePath()) : undefined;
  const known = names.find((name) => stored?.part(name) !== undefined);
  // V8 also rejects the bytecode of another build of its version, or of another startup snapshot.
  const isUsable =
    known !== undefined && !compileChunk(known, codeOf(known), stored!.part(known)).cachedDataRejected;
  const missing = new Set(names.filter((name) => !isUsable || stored!.part(name) === undefined));
  if (missing.size === 0) return;
  const partOf = (name: string): Buffer =>
    missing.has(name) ? bytecodeOf(name, codeOf(name)) : stored!.part(name)!;
  writeArchive(bytecodePath(), new Map(names.map((name) => [name, partOf(name)])));
}

function bytecodeOf(name: string, code: Buffer): Buffer {
  setFlagsFromString("--no-lazy");
  const script = compileChunk(name, code);
  setFlagsFromString("--lazy"); // Bytecode records the flags, which must be those of its readers.
  return script.createCachedData();
}
