import { writeSync } from "node:fs";
import { createInterface } from "node:readline";
import {
  type VerificationProgress,
  type VerificationRequest,
  type SegmentVerdict,
  verifySegments,
} from "./segment-verification.ts";

/**
 * Runs the process that verifies segments (verifier-process.ts starts it). A line of its standard input is a
 * VerificationRequest. It writes a line of JSON per event to its standard output, at once, so that the last one names
 * the record that it was reading when it died. It ends with its input.
 */
export type VerifierLine =
  | { begin: number; bytes: number; bytesNeeded: number }
  | { key: number }
  | { verdict: SegmentVerdict }
  | { done: true };

const progress: VerificationProgress = {
  begin: (number, bytes, bytesNeeded) => print({ begin: number, bytes, bytesNeeded }),
  key: (key) => print({ key }),
};

for await (const line of createInterface({ input: process.stdin })) {
  const request = JSON.parse(line) as VerificationRequest;
  for await (const verdict of verifySegments(request, progress)) print({ verdict });
  print({ done: true });
}

function print(line: VerifierLine): void {
  writeSync(1, `${JSON.stringify(line)}\n`);
}
