import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { Application } from "../application.ts";
import { historyDirectories, removeCopies, takeOver } from "../history/rows/history-directory.ts";

interface Rows {
  readonly name: string;
  readonly version: number;
  readonly layout?: number;
}

/** Returns a function that starts a node with some projections, writes some rows and reports which rows it found. */
function starts(): (...projections: Rows[]) => string {
  const node = mkdtempSync(join(tmpdir(), "history-directory-"));
  onTestFinished(() => rmSync(node, { recursive: true }));
  return (...projections) => {
    const { answering, making } = historyDirectories(node, { projections } as unknown as Application);
    const [isThere, isBegun] = [answering, making ?? answering].map((each) =>
      existsSync(join(each, "data.mdb")),
    );
    writeFileSync(join(making ?? answering, "data.mdb"), "");
    if (making === undefined) return isThere ? "whole" : "none";
    if (isBegun) takeOver(node, making);
    return isBegun ? "old ones, and a part of the new" : "old ones";
  };
}

test("old rows answer until a projection's new version has made others", () => {
  const start = starts();
  expect(start({ name: "trades", version: 1 })).toBe("none");
  expect(start({ name: "trades", version: 1 })).toBe("whole");
  expect(start({ name: "trades", version: 2 })).toBe("old ones");
  expect(start({ name: "trades", version: 2 })).toBe("old ones, and a part of the new");
  expect(start({ name: "trades", version: 2 })).toBe("whole");
});

test("old rows stay when a projection is added", () => {
  const start = starts();
  start({ name: "trades", version: 1 });
  expect(start({ name: "trades", version: 1 }, { name: "totals", version: 1 })).toBe("old ones");
});

test("the events of a release 8 application without projections stay while the rejections are added", () => {
  const node = mkdtempSync(join(tmpdir(), "history-directory-"));
  onTestFinished(() => rmSync(node, { recursive: true }));
  mkdirSync(join(node, "history"));
  for (const name of ["projections", "data.mdb"]) writeFileSync(join(node, "history", name), "");
  expect(historyDirectories(node, { protocols: [], projections: [] }).making).toBeDefined();
  expect(existsSync(join(node, "history", "data.mdb"))).toBe(true);
});

test("rows that are laid out in another way answer nothing", () => {
  const start = starts();
  start({ name: "trades", version: 1 }, { name: "totals", version: 1 });
  expect(start({ name: "trades", version: 2, layout: 2 }, { name: "totals", version: 1 })).toBe("none");
  expect(start({ name: "trades", version: 2, layout: 2 })).toBe("old ones");
});

test("a start removes the copies that a killed node was sending or receiving, and no rows", () => {
  const node = mkdtempSync(join(tmpdir(), "history-directory-"));
  onTestFinished(() => rmSync(node, { recursive: true }));
  const names = ["history", "history-new", "history-copy", "history-for-member-7", "log"];
  for (const name of names) mkdirSync(join(node, name, "inside"), { recursive: true });
  removeCopies(node);
  expect(readdirSync(node).toSorted()).toEqual(["history", "history-new", "log"]);
});
