import { existsSync, readFileSync } from "node:fs";
import { frames } from "@lockstep/cluster/client-protocol/frame-codec";
import { FrameType } from "@lockstep/cluster/client-protocol/frame";
import { systemBlocks, SystemTemplate } from "@lockstep/cluster/state-machine/system-messages";
import { segmentHeader } from "@lockstep/cluster/log/segment";
import { stateSlot } from "@lockstep/cluster/log/disk/state-file";
import { sectionHead, snapshotHead } from "@lockstep/cluster/snapshots/snapshot-format";
import { answerFileHeader } from "@lockstep/cluster/consistency/answer-files";
import { entryHead, memberHead } from "@lockstep/cluster/members/configuration-entry";
import type { PlacedField } from "@lockstep/domain/contract/wire/codec/layout";
import { expect, test } from "vitest";

const page = readFileSync("cluster/FORMATS.md", "utf8");
const frameSource = readFileSync("cluster/client-protocol/frame.ts", "utf8");

/** Fields of a drawing, `8 u32 format`, without those that are zero. @param margin what its lines begin with */
function drawnFields(text: string, margin: string): string[] {
  const fields = text.matchAll(new RegExp(`^${margin} +(\\d+) +([ui]\\d+) +(\\w+)`, "gm"));
  return [...fields]
    .map(([, offset, type, name]) => `${offset} ${type} ${name}`)
    .filter((field) => !field.endsWith(" zero"));
}

/** Formats that are laid out as data, by their files; the others are drawn in a comment. */
const layouts: Readonly<Record<string, readonly { readonly fields: readonly PlacedField[] }[]>> = {
  "cluster/consistency/answer-files.ts": [answerFileHeader],
  "cluster/members/configuration-entry.ts": [entryHead, memberHead],
  "cluster/log/segment.ts": [segmentHeader],
  "cluster/log/disk/state-file.ts": [stateSlot],
  "cluster/snapshots/snapshot-format.ts": [snapshotHead, sectionHead],
};

/** Sealed bytes begin with their checksum. */
const fieldsOfFile = (path: string): string[] => [
  ...drawnFields(readFileSync(path, "utf8"), " \\*"),
  ...(layouts[path] ?? []).flatMap(({ fields }) => [
    "0 u32 checksum",
    ...fields.map(({ offset, kind, name }) => `${offset} ${kind === "bool" ? "u8" : kind} ${name}`),
  ]),
];

/** Sections whose heading names a file with a drawing; the text may name more files. */
const sections = page
  .split(/^#+ /m)
  .map((text) => {
    const paths = [...text.matchAll(/`([\w./-]+\.ts)`/g)]
      .map(([, path]) => path!)
      .filter((path) => existsSync(path));
    return { heading: text.split("\n")[0]!, onPage: drawnFields(text, ""), paths };
  })
  .filter(({ heading, paths }) => heading.includes("`") && fieldsOfFile(paths[0]!).length > 0);

test("every field that the page draws is in a file that its section names", () => {
  expect(sections.length).toBeGreaterThan(7);
  const stale = sections.flatMap(({ heading, onPage, paths }) => {
    const inFiles = paths.flatMap(fieldsOfFile);
    return onPage.filter((field) => !inFiles.includes(field)).map((field) => `${heading}: ${field}`);
  });
  expect(stale).toEqual([]);
});

/** Fields of a message in order, `u32 nodeId`. */
const bodyFields = (text: string): string[] =>
  [...text.matchAll(/\b(u\d+) (?!zero|and\b)(\w+)/g)].map(([, type, name]) => `${type} ${name}`);

const fieldsOf = ({ fields }: { readonly fields: readonly PlacedField[] }): string[] =>
  fields.filter(({ kind }) => kind !== "bytes").map(({ kind, name }) => `${kind} ${name}`);

/** Rows of a table on the page whose first cell is a number with a name. */
const rowsOf = (
  cells: string,
): { readonly name: string; readonly number: number; readonly fields: string[] }[] =>
  [...page.matchAll(new RegExp(`^\\| (\\d+) (\\w+) \\| ${cells}(.*) \\|$`, "gm"))].map(
    ([, number, name, body]) => ({
      name: name!,
      number: Number(number),
      fields: bodyFields(body!),
    }),
  );

test("the client frames have the numbers and fields of the protocol", () => {
  const rows = rowsOf("(?:node|client|both) \\| ");
  expect(Object.fromEntries(rows.map(({ name, number }) => [name, number]))).toEqual(FrameType);
  for (const { name, fields } of rows) {
    const codec = Object.entries(frames).find(([each]) => each === name)?.[1];
    const drawn = new RegExp(`^ \\* {5}${name} ([^]*?)(?=^ \\* {5}\\w|^ \\*$)`, "m").exec(frameSource)?.[1];
    expect(fields, name).toEqual(codec === undefined ? bodyFields(drawn!) : fieldsOf(codec));
  }
});

test("the cluster's own messages have the numbers and fields of the page", () => {
  const rows = rowsOf("");
  for (const [name, block] of Object.entries(systemBlocks)) {
    const row = rows.find((each) => each.name === name);
    expect(row, name).toEqual({
      name,
      number: SystemTemplate[name as keyof typeof systemBlocks],
      fields: fieldsOf(block),
    });
  }
});
