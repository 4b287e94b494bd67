import { describe, expect, test } from "vitest";
import { familiesOf, withAddOns } from "../../page/box-office/products/add-ons.ts";
import { readAnswers } from "../../page/box-office/products/answers.ts";
import {
  type Catalogue,
  namedRefusal,
  type Product,
  type Question,
} from "../../page/box-office/products/catalogue.ts";
import { newLine, wantedLinesOf } from "../../page/box-office/products/wanted-lines.ts";
import { hallTimeValue } from "../../page/hall-time.ts";
import { nameSizePx } from "../../page/theatre/products/badges.ts";
import { movedName } from "../../page/theatre/products/opening-times.ts";
import { type ProductDraft, productDraftOf, readProduct } from "../../page/theatre/products/product-draft.ts";
import { readQuota } from "../../page/theatre/products/quota-draft.ts";
import {
  type EventPlan,
  FilledForm,
  type TemplateName,
  TEMPLATES,
} from "../../page/theatre/products/templates.ts";

const euro = { assetId: 1, code: "EUR", decimals: 2 };
const zone = "Europe/Berlin";
const sections = (...numbers: number[]) => numbers.map((sectionNumber) => ({ sectionNumber }));
const question = (kind: Question["kind"], label: string, choices = ""): Question => ({
  kind,
  label,
  choices,
  isRequired: false,
});

describe("a template", () => {
  const days = {
    "Doors open, first day": "2027-03-27T09:00",
    "Doors close, last day": "2027-03-28T18:00",
    "Places per day": "500",
    "Pass price": "199,50",
  };
  const slots = {
    "First slot begins": "2027-03-02T10:00",
    "Last slot ends": "2027-03-02T11:15",
    "Minutes per slot": "30",
    "Places per slot": "40",
    "Admission price": "12",
  };
  const plan = (name: TemplateName, texts: Record<string, string>): EventPlan =>
    TEMPLATES[name].plan(new FilledForm(texts, euro, zone));
  const timesOf = ({ quotas }: EventPlan): string[] =>
    quotas.map(({ name, opensAt, closesAt }) =>
      [name, ...[opensAt, closesAt].map((time) => hallTimeValue(time as number, zone).slice(8))].join(" "),
    );

  test("opens each day at the same hour across a change of the clocks, and sells nothing without a price", () => {
    const conference = plan("conference", days);
    expect(timesOf(conference)).toEqual(["Saturday 27T09:00 27T18:00", "Sunday 28T09:00 28T18:00"]);
    expect(conference.products).toMatchObject([{ name: "Pass", price: 199_50, quotas: sections(1, 2) }]);
  });

  test("ties early birds and add-ons to their quotas and passes", () => {
    const extras = {
      "Early bird price": "149",
      "Number of early birds": "100",
      "T-shirt price": "0",
      "T-shirts of each size": "5",
    };
    expect(plan("conference", { ...days, ...extras }).products).toMatchObject([
      { name: "Early bird", quotas: sections(1, 2, 3) },
      { name: "Pass", afterProductNumber: 9 },
      {
        price: 0,
        quotas: sections(4),
        options: sections(5, 6, 7, 8),
        needs: [{ productNumber: 9 }, { productNumber: 10 }],
      },
    ]);
  });

  test("lets a festival's days end after midnight", () => {
    const nights = {
      "Doors open, first day": "2027-07-02T14:00",
      "Doors close, last day": "2027-07-04T02:00",
    };
    expect(timesOf(plan("festival", { ...days, ...nights }))).toEqual([
      "Friday 02T14:00 03T02:00",
      "Saturday 03T14:00 04T02:00",
    ]);
  });

  test("divides a day into slots, of which visitors choose one", () => {
    const museum = plan("timedEntry", slots);
    expect(timesOf(museum)).toEqual([
      "10:00 02T10:00 02T10:30",
      "10:30 02T10:30 02T11:00",
      "11:00 02T11:00 02T11:15",
    ]);
    expect(museum.products).toMatchObject([{ options: sections(1, 2, 3) }]);
  });

  test.each([
    ["conference", { "Pass price": "" }, "“Pass price” is missing."],
    ["conference", { "Workshop price": "20" }, "“Places in the workshop” must be a whole number"],
    ["conference", { "Doors close, last day": "2027-03-26T18:00" }, "must be after “Doors open, first day”"],
    ["festival", { "Doors close, last day": "2028-03-26T18:00" }, "up to 31 days"],
    ["timedEntry", { "Minutes per slot": "0" }, "“Minutes per slot” must be between 1"],
    ["timedEntry", { "Minutes per slot": "1", "Last slot ends": "2027-03-02T18:00" }, "That makes 480 slots"],
    ["timedEntry", { "Last slot ends": "2027-03-09T18:00" }, "the slots of one day"],
  ] as const)("%s refuses %o", (name, texts, sentence) => {
    expect(() => plan(name, { ...days, ...slots, ...texts })).toThrow(sentence);
  });
});

test.each([
  [{ name: " " }, "The quota’s name is missing."],
  [{ capacity: "many" }, "The capacity must be a whole number"],
  [{ opens: "2027-03-02T10:00" }, "Enter both opening times"],
  [{ opens: "2027-03-02T10:00", closes: "2027-03-02T10:00" }, "must close after it opens"],
  [{ opens: "2027-03-28T02:30", closes: "2027-03-28T10:00" }, "skip 2027-03-28 02:30"],
])("a quota with %o is refused", (texts, sentence) => {
  expect(() => readQuota({ name: "XL", capacity: "5", opens: "", closes: "", ...texts }, zone)).toThrow(
    sentence,
  );
});

test.each([
  ["18:00", "10:00"],
  ["Saturday", "Sunday"],
  ["Workshop", "Workshop"],
  ["19:00", "19:00"],
])("a quota “%s” that moves from Saturday 18:00 to Sunday 10:00 is called “%s”", (name, moved) => {
  const [opensAt, movedTo] = [Date.UTC(2027, 2, 27, 17) * 1_000, Date.UTC(2027, 2, 28, 8) * 1_000];
  expect(movedName({ name, opensAt }, movedTo, zone)).toBe(moved);
});

describe("a product's form", () => {
  const read = (typed: Partial<ProductDraft>) =>
    readProduct(
      { ...productDraftOf(undefined, euro, zone), name: "Pass", price: "9", quotas: [1], ...typed },
      euro,
      zone,
    );

  test("gives back every term of a stored product", () => {
    const terms = {
      name: "Lunch",
      description: "Warm",
      price: 12_50,
      taxPpm: 0,
      onSaleAt: Date.UTC(2027, 1, 1) * 1_000,
      saleEndsAt: Date.UTC(2027, 2, 1) * 1_000,
      countMin: 2,
      countMax: 3,
      allocation: 4,
      afterProductNumber: 11,
      isStaffOnly: true,
      isRequired: true,
      isWithdrawn: true,
      quotas: sections(1),
      options: sections(2, 3),
      needs: [{ productNumber: 9 }],
      questions: [{ ...question("choice", "Diet", "vegan\nany"), questionNumber: 7 }],
    };
    const stored: Product = { ...terms, productNumber: 10, status: "onSale", isLocked: false };
    expect(readProduct(productDraftOf(stored, euro, zone), euro, zone)).toEqual(terms);
  });

  test("reads decimal commas and percentages, and leaves an empty tax rate to the show", () => {
    expect(read({ price: " 9,90", tax: "5,5 %" })).toMatchObject({ price: 9_90, taxPpm: 55_000 });
    expect(read({})).not.toHaveProperty("taxPpm");
  });

  test("sends no price and no places for a price type", () => {
    expect(Object.keys(read({ isPriceType: true, tax: "7" }))).toEqual([
      "name",
      "description",
      "isWithdrawn",
      "taxPpm",
      "questions",
    ]);
  });

  test.each<[Partial<ProductDraft>, string]>([
    [{ price: "free" }, "The price must be"],
    [{ quotas: [] }, "Choose a quota"],
    [{ options: [1, 2] }, "A quota is ticked under both"],
    [{ tax: "190" }, "a percentage up to 100"],
    [{ countMin: "5", countMax: "4" }, "The minimum is above the maximum."],
    [{ allocation: "0" }, "The allocation must be between 1 and 255."],
    [{ onSale: "2027-03-02T10:00", saleEnds: "2027-03-01T10:00" }, "must end after it begins"],
    [{ questions: [question("text", " ")] }, "Question 1 has no text."],
    [{ questions: [question("text", "Age"), question("date", "Age ")] }, "“Age” is asked twice."],
    [{ questions: [question("name", "First"), question("name", "Last")] }, "Make “Last” a text."],
    [{ questions: [question("choice", "Diet", "vegan\n\nvegan")] }, "“Diet” needs two or more choices"],
  ])("refuses %o", (typed, sentence) => expect(() => read(typed)).toThrow(sentence));
});

test("a badge prints a long name smaller", () => {
  const names = ["Ann Lee", "María-José Ñúñez de la Santísima Trinidad y O’Brien", "x".repeat(500)];
  expect(names.map(nameSizePx)).toEqual([22, 15, 10]);
});

describe("the counter", () => {
  const catalogue = {
    quotas: [
      { sectionNumber: 1, name: "10:00", freeCount: 5, closesAt: 100 },
      { sectionNumber: 2, name: "11:00", freeCount: 0, closesAt: 200 },
      { sectionNumber: 3, name: "12:00", freeCount: 5, closesAt: 300 },
    ],
    products: [
      { productNumber: 9, name: "Entry for $&", price: 1, options: sections(1, 2, 3), needs: [] },
      {
        productNumber: 10,
        name: "Lunch",
        price: 1,
        options: [],
        needs: [{ productNumber: 9 }],
        isRequired: true,
      },
    ],
  } as unknown as Catalogue;

  test("suggests the next slot with room, and the required add-ons", () => {
    expect(newLine(catalogue, catalogue.products[0]!, 150)).toEqual({
      productNumber: 9,
      sectionNumber: 3,
      ticketCount: 1,
      addOns: [{ productNumber: 10 }],
    });
  });

  test("changes a hold with its tickets in their order", () => {
    const line = { productNumber: 9, sectionNumber: 1, price: 1, productName: "" };
    const held = [line, line, line, line, { ...line, productNumber: 10, parentLineNumber: 3 }];
    expect(wantedLinesOf(catalogue, held)).toMatchObject([
      { ticketCount: 2, sectionNumber: 1, addOns: [] },
      { ticketCount: 1, addOns: [{ productNumber: 10 }] },
      { ticketCount: 1, addOns: [] },
    ]);
  });

  test("names the products of a rejection", () => {
    const { message } = namedRefusal(new Error("Product 9 needs add-on 10, not product 11."), catalogue);
    expect(message).toBe("“Entry for $&” needs “Lunch”, not product 11.");
  });

  test("keeps add-ons with their tickets", () => {
    const [pass, other, shirt] = [
      { ticketId: "1" },
      { ticketId: "2" },
      { ticketId: "3", parentTicketId: "1" },
    ];
    expect(familiesOf([pass, other, shirt])).toEqual([[pass, shirt], [other]]);
    expect([withAddOns([pass], [pass, other, shirt]), withAddOns([shirt], [pass, other, shirt])]).toEqual([
      [pass, shirt],
      [shirt],
    ]);
  });

  test("checks choices and dates, and keeps an answer whose choice is gone", () => {
    const questions = [
      question("choice", "Diet", "vegan\nany"),
      question("date", "Born"),
      question("text", "Note"),
    ].map((each, at) => ({ ...each, questionNumber: at + 1 }));
    expect(() => readAnswers(questions, { 1: "fish" }, [])).toThrow("“Diet” must be one of its choices");
    expect(() => readAnswers(questions, { 2: "2027-02-30" }, [])).toThrow("“Born” must be a date");
    expect(() => readAnswers(questions, { 3: "é".repeat(251) }, [])).toThrow("“Note” is too long");
    const stored = [{ questionNumber: 1, text: "fish" }];
    expect(readAnswers(questions, { 1: "fish", 2: " " }, stored)).toEqual(stored);
  });
});
