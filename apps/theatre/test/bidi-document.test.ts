import PDFDocument from "pdfkit";
import { afterEach, expect, test, vi } from "vitest";
import { billDocument } from "../documents/bill-document.ts";
import { writeDocument } from "../documents/ticket-document.ts";

const VENUE = { name: "Theatre", colour: "#8a1c3b" };

afterEach(() => vi.restoreAllMocks());

/** Lists the drawn lines, each with its pieces from left to right. The letters of a word stay in the order of typing. */
async function linesOf(write: () => Promise<Buffer>): Promise<string[]> {
  const pdfKit = PDFDocument.prototype as unknown as { _fragment(text: string, x: number, y: number): void };
  const drawn = vi.spyOn(pdfKit, "_fragment");
  await write();
  return Array.from(Map.groupBy(drawn.mock.calls, ([, , y]) => y).values(), (calls) =>
    calls
      .toSorted(([, one], [, other]) => one - other)
      .map(([text]) => text)
      .join(""),
  );
}

const linesOfText = (text: string, width = 400): Promise<string[]> =>
  linesOf(() =>
    writeDocument(VENUE, { size: "A4", margin: 0, title: "" }, (document) =>
      document.addPage().font("regular").text(text, { width }),
    ),
  );

const [SARAH, COHEN, STREET, AMAL, NASSER] = ["שרה", "כהן", "הרצל", "أمل", "ناصر"];

test.each([
  ["a Hebrew name", `${SARAH} ${COHEN}`, `${COHEN} ${SARAH}`],
  ["an Arabic name in an English line", `For ${AMAL} ${NASSER}, row A`, `For ${NASSER} ${AMAL}, row A`],
  ["a number and brackets", `${STREET} 12 (${COHEN})`, `(${COHEN}) 12 ${STREET}`],
  ["Arabic digits", `${AMAL} \u0661\u0662`, `\u0661\u0662 ${AMAL}`],
  ["Latin words in a Hebrew line", `${SARAH} King Lear ${COHEN}`, `${COHEN} King Lear ${SARAH}`],
])("%s is drawn in the order of reading", async (_, text, drawn) => {
  expect(await linesOfText(text)).toContain(drawn);
});

test("a long text begins on its first line, and each line keeps the direction of its paragraph", async () => {
  const lines = await linesOfText(`${SARAH} ${COHEN} ${STREET} Lear ${COHEN}\nLear ${COHEN}`, 85);
  expect(lines.slice(-3)).toEqual([`${STREET} ${COHEN} ${SARAH}`, `${COHEN} Lear`, `Lear ${COHEN}`]);
});

test("an invoice has its recipient's words in order", async () => {
  const bill = {
    title: "Invoice 1",
    language: "en",
    head: [`${SARAH} ${COHEN}`],
    columns: { text: "Item", amount: "Amount" },
    rows: [],
    foot: [],
  };
  expect(await linesOf(() => billDocument(VENUE, [bill]))).toContain(`${COHEN} ${SARAH}`);
});
