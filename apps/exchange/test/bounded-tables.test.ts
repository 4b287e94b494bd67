import { readdirSync, readFileSync } from "node:fs";
import { boundsOf } from "@lockstep/cluster/state-machine/bounds";
import { SystemRejection } from "@lockstep/domain/contract/errors/system-rejections";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import { Vocabulary } from "@lockstep/test-kit/drawing/vocabulary";
import { newMachine } from "@lockstep/test-kit/machine/machine-run";
import { expect, test } from "vitest";
import { application } from "../application.ts";

const page = readFileSync("docs/reference/limits.md", "utf8");
const section = page.split("\n## What frees each table\n")[1].split("\n## ")[0];
/** Cells of the rows: table, maximum, answer when it is full, and what frees its entries. */
const rows = section
  .split("\n")
  .filter((line) => line.startsWith("| "))
  .map((line) => line.slice(2, -2).split(" | "));

test("every row says what frees its entries", () => {
  expect(rows.filter((cells) => cells.length !== 4 || cells.some((cell) => cell.trim() === ""))).toEqual([]);
});

test("every table that a node reports has a row with its maximum", () => {
  const bounds = boundsOf(newMachine(application, new Vocabulary(application.protocols)));
  const isListed = ({ name, max }: (typeof bounds)[number]): boolean => {
    const listedAs = name.endsWith(" effects") ? "effects of one kind" : name.toLowerCase();
    const row = rows.find(([table]) => table.replaceAll(/[[\]]|\(.*\)/g, "").toLowerCase() === listedAs);
    return row?.[1].includes(max.toLocaleString("en-US")) === true;
  };
  expect(bounds.filter((bound) => !isListed(bound))).toEqual([]);
});

test("every rejection for lack of room is in a row", () => {
  const ofServices = application.protocols
    .flatMap(({ contract }) => Object.keys(contract.rejections))
    .map((name) => kebab(name).replaceAll("-", "_").toUpperCase());
  const codes = [...ofServices, ...Object.keys(SystemRejection)].filter((code) =>
    /^TOO_MANY_|_FULL$/.test(code),
  );
  expect(codes.length).toBeGreaterThan(15);
  expect(codes.filter((code) => !section.includes(`\`${code}\``))).toEqual([]);
});

test("every limit behind the ticket office's LIMIT_REACHED is on the page, by its name in the code", () => {
  const names = readdirSync("domain/ticketing", { recursive: true, encoding: "utf8" })
    .filter((path) => /^(?!dist|test).*\.ts$/.test(path))
    .map((path) => readFileSync(`domain/ticketing/${path}`, "utf8"))
    .flatMap((text) => Array.from(text.matchAll(/\.LimitReached, (?:\w+\.)*(\w+)\)/g), ([, name]) => name));
  expect(names.length).toBeGreaterThan(15);
  expect(names.filter((name) => !page.includes(`\`${name}\``))).toEqual([]);
});
