import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { FileQuarantineMark, QUARANTINE_NAME } from "@lockstep/cluster/consistency/quarantine";
import { expect, onTestFinished, test } from "vitest";
import { readFilled } from "../node/versions/lost-data.ts";

function directoryWith(name: string, text: string): string {
  const directory = mkdtempSync(join(tmpdir(), "lockstep-damaged-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, name), text);
  return directory;
}

test.for(["", '{"position":3,"serv', "\0\0\0\0", '{"position":3,"servicer":{}}'])(
  "a note of filled fields that reads %j is named as damaged",
  (text) => {
    const path = join(directoryWith("note", text), "note");
    expect(() => readFilled(path)).toThrow(`${path} is damaged`);
  },
);

test("a damaged mark of quarantine stops the node, and says what to do", () => {
  const directory = directoryWith(QUARANTINE_NAME, '{"reas');
  expect(() => new FileQuarantineMark(directory)).toThrow("start it with an empty directory");
});
