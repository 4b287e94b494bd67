import { existsSync, readFileSync } from "node:fs";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

/** Address space that a history takes, not the size of its file, which grows as it is filled. */
export const HISTORY_MAP_BYTES: number = 2 ** 40;

/** Limit of this process, where Linux tells it. */
const limitBytes: number = numberIn("/proc/self/limits", /^Max address space +(\d+)/m) ?? Infinity;

/**
 * Checks that a file can be mapped into memory. LMDB ends the process without a message when it cannot.
 *
 * @throws CodedError ADDRESS_SPACE
 */
export function checkAddressSpace(mapBytes: number, what: string): void {
  if (limitBytes === Infinity) return;
  const usedBytes = 1_024 * (numberIn("/proc/self/status", /^VmSize:\s+(\d+)/m) ?? 0);
  if (usedBytes + mapBytes <= limitBytes) return;
  const gib = (bytes: number): string => `${Number((bytes / 2 ** 30).toFixed(1))} GiB`;
  throw new CodedError(
    "ADDRESS_SPACE",
    `this process has a limit of ${gib(limitBytes)} of address space and uses ${gib(usedBytes)}, but ${what} maps ` +
      `${gib(mapBytes)} more, which takes no memory. Remove the limit (ulimit -v unlimited, LimitAS=infinity); ` +
      "to bound memory, use MemoryMax= or the container's limit",
  );
}

function numberIn(path: string, pattern: RegExp): number | undefined {
  const found = existsSync(path) ? pattern.exec(readFileSync(path, "utf8")) : null;
  return found === null ? undefined : Number(found[1]);
}
