import type { Bill } from "../books/bill-page.ts";
import { drawCode, type Letterhead, writeDocument } from "./ticket-document.ts";

const MARGIN = 56;
const WIDTH = 595 - 2 * MARGIN;
const AMOUNT_WIDTH = 120;
const CODE_SIZE = 110;

/** Makes a PDF of size A4, in which each bill begins a page. */
export function billDocument(venue: Letterhead, bills: readonly Bill[]): Promise<Buffer> {
  return writeDocument(venue, { size: "A4", margin: MARGIN, title: bills[0]!.title }, (document) => {
    for (const bill of bills) drawBill(document.addPage(), venue, bill);
  });
}

function drawBill(document: PDFKit.PDFDocument, { colour, logo }: Letterhead, bill: Bill): void {
  const paragraph = (text: string): unknown =>
    document.font("regular").text(text, MARGIN, document.y, { width: WIDTH }).moveDown();
  const makeRoom = (height: number): unknown =>
    document.y + height > document.page.height - MARGIN && document.addPage();
  document.rect(0, 0, document.page.width, 8).fill(colour);
  if (logo !== undefined) document.image(Buffer.from(logo), MARGIN + WIDTH - 72, 36, { fit: [72, 48] });
  document
    .fillColor("#000000")
    .font("bold")
    .fontSize(18)
    .text(bill.title, MARGIN, MARGIN)
    .moveDown()
    .fontSize(10);
  for (const text of bill.head) paragraph(text);
  const rows = bill.isNotice === true ? bill.rows : [{ ...bill.columns, isTotal: true }, ...bill.rows];
  for (const { text, amount, isTotal = false } of rows) {
    makeRoom(50);
    const { y } = document;
    document.font(isTotal ? "bold" : "regular").text(amount, MARGIN, y, { width: WIDTH, align: "right" });
    document.text(text, MARGIN, y, { width: WIDTH - AMOUNT_WIDTH }).moveDown(0.4);
  }
  document.moveDown();
  for (const text of bill.foot) paragraph(text);
  if (bill.payment === undefined) return;
  makeRoom(CODE_SIZE + 20);
  drawCode(document, bill.payment.code, MARGIN, document.y, CODE_SIZE);
  document.text(bill.payment.caption, MARGIN, document.y + CODE_SIZE + 4);
}
