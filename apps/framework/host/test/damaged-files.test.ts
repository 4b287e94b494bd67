import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { FileQuarantineMark, QUARANTINE_NAME } from "@lockstep/cluster/consistency/quarantine";
import { expect, onTestFinished, test } from "vitest";
import { DECLARED_FILE, readServiceNotes } from "../node/versions/declared-services.ts";

function directoryWith(name: string, text: string): string {
  const directory = mkdtempSync(join(tmpdir(), "lockstep-damaged-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, name), text);
  return directory;
}

test.for(["", '[{"name":"de', "\0\0\0\0", '[{"numbers":{}}]'])(
  "a note of declared services that reads %j is named as damaged",
  (text) => {
    expect(() => readServiceNotes(directoryWith(DECLARED_FILE, text))).toThrow(`${DECLARED_FILE} is damaged`);
  },
);

test("a damaged mark of quarantine stops the node, and says what to do", () => {
  const directory = directoryWith(QUARANTINE_NAME, '{"reas');
  expect(() => new FileQuarantineMark(directory)).toThrow("start it with an empty directory");
});
