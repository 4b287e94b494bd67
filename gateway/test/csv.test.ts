import { expect, test } from "vitest";
import { csvTable } from "../http/csv.ts";

test("a spreadsheet gets what is in a row as it is, and runs none of it", () => {
  const rows = [
    {
      name: "=HYPERLINK(0)",
      note: 'a "quoted", one',
      change: -5,
      timeUs: 1_767_225_600_000_001,
      durationUs: 7,
    },
    { name: " +1", note: "two\nlines", change: 0 },
  ];
  expect(csvTable(["name", "note", "change", "timeUs", "durationUs"], rows)).toBe(
    `name,note,change,timeUs,durationUs\r\n` +
      `'=HYPERLINK(0),"a ""quoted"", one",-5,2026-01-01T00:00:00.000001Z,7\r\n` +
      `' +1,"two\nlines",0,,\r\n`,
  );
});

test("a table with letters beyond ASCII begins with the mark by which spreadsheets know UTF-8", () => {
  expect(csvTable(["name"], [{ name: "Zoë" }])).toBe("\uFEFFname\r\nZoë\r\n");
  expect(csvTable(["name"], [{ name: "Zoe" }])).toBe("name\r\nZoe\r\n");
  expect(csvTable(["name"], [{ name: "Zoe" }], true)).toMatch(/^\uFEFF/);
});

test.each(["Ann;=1+1;", "Ann; @SUM(A1)", 'Ann;"+1', "Ann\t=1", "Ann\n-1+1", "Ann\r\n=1", ";＝1", " =1"])(
  "%j begins no formula, whichever separator a spreadsheet expects",
  (name) => {
    const table = csvTable(["id", "name"], [{ id: 1, name }]);
    for (const separator of [",", ";", "\t"]) {
      const cells = table.split(new RegExp(`[${separator}\\r\\n]`));
      expect(cells.filter((cell) => /^[\s"]*[=+\-@＝]/.test(cell))).toEqual([]);
    }
    expect(table.replaceAll("'", "").replaceAll('""', '"')).toContain(name);
  },
);
