import { expect, test } from "vitest";
import { readHallText } from "../seating/hall-text.ts";
import { BoxOfficeHost, customer, type Message } from "./ticketing-host.ts";
import { reply, showTerms } from "./ticketing-office.ts";

function build(plan: string, host: BoxOfficeHost = new BoxOfficeHost().activate(2)): Message {
  return host.send("BuildChart", { chartId: 1, name: "Old Town Hall", plan })[0];
}

/** Lists the seats of a section, as `A 9` or `A 2`, with `|` before a seat that is beside no other. */
function seatsOf(host: BoxOfficeHost, sectionNumber: number): string {
  const [{ seats }] = host.send("SectionSeats", { chartId: 1, sectionNumber });
  return (seats as { rowName: string; label: string; besidePrevious: boolean }[])
    .map(({ rowName, label, besidePrevious }) => `${besidePrevious ? "" : "|"}${rowName}${label}`)
    .join(" ");
}

const theatre = `
Stalls, left and right
A-B, D: 5w 3c 1 | 2-6 even
E: 1-4, 6

Boxes, category 2
Box 1-2: 1-2 category 3 3
Standing, 120 places, category 4`;

test("a hall is built from a text: odd and even sides, missing seats, boxes, standing room", () => {
  const host = new BoxOfficeHost().activate(2);
  const counts = { seatCount: 29, rowCount: 6, sectionCount: 3, isSealed: true };
  expect(build(theatre, host)).toMatchObject(counts);
  const row = (name: string): string => `|${name}5 ${name}3 ${name}1 |${name}2 ${name}4 ${name}6`;
  expect(seatsOf(host, 1)).toBe([row("A"), row("B"), row("D"), "|E1 E2 E3 E4 E6"].join(" "));
  expect(seatsOf(host, 2)).toBe("|Box 11 Box 12 Box 13 |Box 21 Box 22 Box 23");
  const [{ sections }] = host.send("Chart", { chartId: 1 });
  expect(sections).toMatchObject([
    { name: "Stalls, left and right" },
    { name: "Boxes" },
    { name: "Standing", category: 4, capacity: 120 },
  ]);
});

test("names of sections stay as they are written, and a line is a line", () => {
  const host = new BoxOfficeHost().activate(2);
  build("Stalls - left\nA: 1 – 4\nB: 1-2", host);
  expect(host.send("Chart", { chartId: 1 })[0]).toMatchObject({ sections: [{ name: "Stalls - left" }] });
  expect(seatsOf(host, 1)).toBe("|A1 A2 A3 A4 |B1 B2");
  expect(build("Stalls\nA: 1-\n2: 3")).toEqual({ message: "PlanUnclear", value: 2 });
});

test("the seats of the text have categories and attributes, and the best are in the middle of the first row", () => {
  const host = new BoxOfficeHost().activate(2);
  build("Stalls\nA–B: 9-1 odd | 2 - 10 even", host);
  host.send("CreateShow", { ...showTerms, prices: [{ category: 1, price: 1_000 }] });
  const wish = { showId: 7, accountId: 2, seatCount: 3, attributesAllowed: 0, together: 1 };
  const [{ seats }] = host.send("HoldBestAvailable", wish, customer(2));
  expect(seats).toMatchObject([{ label: "5" }, { label: "3" }, { label: "1" }]);
});

test.each([
  ["a row without its colon", "Stalls\nA: 1-20\nB 1-20", 3],
  ["a row before the first section", "A: 1-20", 1],
  ["a row in a standing area", "Floor, 10 places\nA: 1-2", 2],
  ["an unknown letter at a seat", "Stalls\nA: 1-3 4q", 2],
  ["a range that is none", "Stalls\n\nA-3: 1-3", 3],
  ["a row without seats", "Stalls\nA:", 2],
  ["a name too long for a ticket", "Stalls\nRoyal box: 1-4", 2],
  ["more seats than any hall has", "Stalls\n1-9999: 1-9999", 2],
])("%s is told by its line", (_, plan, line) => {
  expect(build(plan)).toEqual({ message: "PlanUnclear", value: line });
});

test("a rejected hall leaves nothing behind", () => {
  const host = new BoxOfficeHost().activate(2);
  expect(build("Stalls\nA: 1-4 4", host)).toEqual({ message: "SeatNameTaken", value: 3 });
  expect(build("Stalls, category 40\nA: 1-4", host)).toEqual({ message: "CategoryOutOfRange", value: 40 });
  expect(reply([build("Stalls\nA: 1-4", host)])).toBe("ChartChanged");
});

test.each([
  ["Gallery, category 3, 1,200 places", { name: "Gallery", category: 3, capacity: 1_200 }],
  ["Gallery, 1.200 places", { name: "Gallery", capacity: 1_200 }],
  ["Gallery, 1'200 places, category 2", { name: "Gallery", category: 2, capacity: 1_200 }],
  ["Gallery, 1 200 places", { name: "Gallery", capacity: 1_200 }],
  ["Gallery, 1\u202f200\u00a0places", { name: "Gallery", capacity: 1_200 }],
  ["Gallery,\tcategory\u00a03, 1 place", { name: "Gallery", category: 3, capacity: 1 }],
  ["Balcony 2, 200 places", { name: "Balcony 2", capacity: 200 }],
])("%j is one area with all its places", (plan, section) => {
  const host = new BoxOfficeHost().activate(3);
  build(plan, host);
  expect(host.send("Chart", { chartId: 1 })[0]).toMatchObject({ sections: [section] });
});

test.each([
  "Gallery 1,200 places",
  "Gallery, 1, 200 places",
  "Gallery, 1,20 places",
  "Gallery, 12,00 places",
  "Gallery, 1.2 places",
  "Gallery, 1,200.000 places",
  "Gallery, category 1,5, 200 places",
  "Gallery, category 3.5\nA: 1-4",
])("%j could mean two things, and is rejected", (plan) => {
  expect(build(plan, new BoxOfficeHost().activate(3))).toEqual({ message: "PlanUnclear", value: 1 });
});

test("ranges accept dashes and blanks of any kind, and lines accept the endings of all systems", () => {
  const host = new BoxOfficeHost().activate(3);
  build("Stalls\rA − B:\u00a01\u202f‒ 9\todd\u2028C: 1", host);
  expect(seatsOf(host, 1)).toBe("|A1 A3 A5 A7 A9 |B1 B3 B5 B7 B9 |C1");
});

test.each([
  ["Logen (Kategorie 2)", "Logen", 2],
  ["Balcon, catégorie 2", "Balcon", 2],
  ["Stalls category 2", "Stalls", 2],
  ["Balcony (2nd floor)", "Balcony (2nd floor)", 1],
])("%j begins the section %j of category %i", (line, name, category) => {
  const host = new BoxOfficeHost().activate(3);
  build(`${line}\nA: 1-4`, host);
  expect(host.send("Chart", { chartId: 1 })[0]).toMatchObject({ sections: [{ name }] });
  const [{ seats }] = host.send("SectionSeats", { chartId: 1, sectionNumber: 1 });
  expect(seats).toMatchObject([{ category }, { category }, { category }, { category }]);
});

test.each(["Galerie, 1.200 Stehplätze", "Galerie (1 200 places)", "Galerie, 1.200 plazas"])(
  "%j is an area in its language",
  (plan) => {
    const host = new BoxOfficeHost().activate(3);
    build(plan, host);
    expect(host.send("Chart", { chartId: 1 })[0]).toMatchObject({
      sections: [{ name: "Galerie", capacity: 1_200 }],
    });
  },
);

test.each(["A to B: 1 to 3; 5", "A bis B: 1 bis 3, 5", "A-B: 1..3 5", "A\t1\t2\t3\t5\nB\t1\t2\t3\t5"])(
  "%j are two rows of four seats",
  (rows) => {
    const host = new BoxOfficeHost().activate(3);
    build(`Stalls\n${rows}`, host);
    expect(seatsOf(host, 1)).toBe("|A1 A2 A3 A5 |B1 B2 B3 B5");
  },
);

test("a row with one number could have one seat or as many, and is rejected", () => {
  const host = new BoxOfficeHost().activate(3);
  expect(build("Stalls\nA: 12", host)).toEqual({ message: "PlanUnclear", value: 2 });
  build("Stalls\nA: 12-12", host);
  expect(seatsOf(host, 1)).toBe("|A12");
});

// @before ticketing 9
test("version 2 reads an area as when its log was written", () => {
  const host = new BoxOfficeHost().activate(2);
  build("Gallery, category 3, 1,200 places", host);
  const sections = [{ name: "Gallery, 1", category: 3, capacity: 200 }];
  expect(host.send("Chart", { chartId: 1 })[0]).toMatchObject({ sections });
});

test.each([2, 3])("in version %i, excessive numbers are rejected, with a value that fits", (version) => {
  const host = new BoxOfficeHost().activate(version);
  const many = "9".repeat(400);
  const value = Number.MAX_SAFE_INTEGER;
  expect(build(`Floor, ${many} places`, host)).toEqual({ message: "CapacityOutOfRange", value });
  expect(build(`Stalls\nA: category ${many} 1`, host)).toEqual({ message: "CategoryOutOfRange", value });
});

/**
 * Texts that once took seconds or all memory. The time limit of the test is a hundred times their present
 * time.
 */
test.each([
  ["seats", `Stalls\nA: ${"1-9999 ".repeat(8_000)}`, 2],
  ["rows", `Stalls\n${"1-9999,".repeat(8_000)}A: 1`, 2],
  ["blanks", `Stalls\nA: 1${" ".repeat(59_000)}-`, 2],
  ["blanks in a name", `Stalls${" ".repeat(59_000)}x`, 1],
])("a text full of %s is rejected at once", (_, plan, line) => {
  for (const version of [2, 3]) {
    expect(build(plan, new BoxOfficeHost().activate(version))).toEqual({
      message: "PlanUnclear",
      value: line,
    });
  }
});

test("a word can stand for an aisle, and halls are listed by name", () => {
  const host = new BoxOfficeHost().activate(3);
  expect(build("Stalls\nA: 1-3, gap, 4-5\nB: 1-2 Aisle 3", host)).toMatchObject({ isSealed: true });
  expect(seatsOf(host, 1)).toBe("|A1 A2 A3 |A4 A5 |B1 B2 |B3");
  host.send("CreateChart", { chartId: 2, name: "Unfinished", focalX: 0, focalY: 0 });
  const halls = [{ chartId: 1, categoryBits: 1, name: "Old Town Hall" }];
  expect(host.send("Halls")[0]).toMatchObject({ isLast: true, halls });
  expect(host.send("Halls", { afterChartId: 1 })[0]).toMatchObject({ isLast: true, halls: [] });
});

test.each([
  ["Rows A-B, Row D: 1-5 odd"],
  ["Reihen A-B, Reihe D: 1–5 ungerade"],
  ["Rangées A à B, rangée D : 1 à 5 impairs"],
  ["Filas A-B, fila D: 1 a 5 impares"],
])("the word for a row is no part of its name, and odd seats have a word in each language: %s", (line) => {
  const host = new BoxOfficeHost().activate(3);
  build(`Stalls\n${line}`, host);
  expect(seatsOf(host, 1)).toBe("|A1 A3 A5 |B1 B3 B5 |D1 D3 D5");
});

test.each([
  ["Boxes\nA: 1-4 category 2", 2],
  ["Boxes\nA: 1-4 Kategorie 2 | 5-8", 2],
  ["Boxes\nA: category 2, category 3 1-4", 2],
  ["Boxes\nA cat 2: 1-4", 2],
  ["Boxes, category two\nA: 1-4", 1],
  ["Boxes cat. 2\nA: 1-4", 1],
  ["Boxes [category 2]\nA: 1-4", 1],
  ["Logen, Preisgruppe 2\nA: 1-4", 1],
])("%j names a category that no seat would get, and is rejected with its line", (text, line) => {
  expect(readHallText(text)).toMatchObject({ value: line });
});

test.each([
  "A\t1\t2\t\t3\t4",
  "A\t\t\t1\t2\t \t\t3\t4\t\t",
  "A:\t1\t2\t\t3\t4",
  "A: 1;2;;3;4",
  "A: 1,2,,3,4",
])("the empty cell between the seats of %j is an aisle since version 5", (row) => {
  expect(readHallText(`Stalls\n${row}`)).toEqual(readHallText("Stalls\nA: 1-2 | 3-4"));
  // @before ticketing 5
  expect(readHallText(`Stalls\n${row}`, 4)).toEqual(readHallText("Stalls\nA: 1-4"));
});

test.each([
  "Total\t2\t4",
  "SUMME: 12 14",
  "Subtotal\t1",
  "A total\t3\t4",
  "Row\t1\t2",
  '"B"\t1\t2',
  "Grand total, 240 places",
])("a spreadsheet's line %j makes no seats since version 6", (line) => {
  expect(readHallText(`Stalls\nA\t1\t2\n${line}`)).toMatchObject({ value: 3 });
  // @before ticketing 6
  expect(readHallText(`Stalls\nA\t1\t2\n${line}`, 5)).toBeInstanceOf(Array);
});

test("names that only begin like a total stay rows and areas", () => {
  expect(readHallText("Seats\nSummit, Σ: 1-2\nSummer terrace, 80 places")).toHaveLength(2);
});

test.each([
  "A\t10\t11\t12A\t14\t15",
  "A\t12 A\t14",
  "A\t12\tA\t14",
  "A: 12a 14",
  "A: 12a14",
  "A: 11 A12",
  "A: 11 12 A 14",
  "A: 12bis 14",
  "A: 12 bis 14 15",
])("the seat with letters in %j begins no range since version 9", (row) => {
  expect(readHallText(`Stalls\n${row}`)).toMatchObject({ value: 2 });
  // @before ticketing 9
  expect(readHallText(`Stalls\n${row}`, 8)).toBeInstanceOf(Array);
});

test.each(["A\t11\t12\t13C\t14H", "A: 9W 7c", "A y B: 1-4", "B;1;2;3\nC: 1-4"])(
  "%j, which made other seats or rows than it means, is rejected since version 9",
  (row) => {
    expect(readHallText(`Stalls\nZ: 1-4\n${row}`)).toMatchObject({ value: 3 });
    // @before ticketing 9
    expect(readHallText(`Stalls\nZ: 1-4\n${row}`, 8)).toBeInstanceOf(Array);
  },
);

test.each(["Filas A a C", "Filas A a B, C", "A al C", "A..C"])(
  "%s are three rows since version 9",
  (rows) => {
    expect(readHallText(`Patio\n${rows}: 1 a 10`)).toEqual(readHallText("Patio\nA-C: 1-10"));
    // @before ticketing 9
    expect(readHallText(`Patio\n${rows}: 1 a 10`, 8)).not.toEqual(readHallText("Patio\nA-C: 1-10"));
  },
);

test.each(["A;1;2;3;;4", "A 1-20", "A,1,2,3"])(
  "the row %j is blamed, not its section, since version 9",
  (row) => {
    expect(readHallText(`Stalls\n${row}`)).toMatchObject({ value: 2 });
    // @before ticketing 9
    expect(readHallText(`Stalls\n${row}`, 8)).toMatchObject({ value: 1 });
  },
);

test.each(["1 a 3 4 a 12", "1 A 12", "1 à 12", "1to12", "1 bis 11 12", "1 bis 3, 4-12", "1\tbis\t12"])(
  "%j stays a range",
  (seats) => {
    expect(readHallText(`Stalls\nA: ${seats}`)).toEqual(readHallText("Stalls\nA: 1-12"));
  },
);
