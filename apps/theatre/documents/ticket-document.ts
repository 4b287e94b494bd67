import { statSync } from "node:fs";
import { createRequire } from "node:module";
import { openSync } from "fontkit";
import PDFDocument from "pdfkit";
import { encode } from "uqr";
import { BidiDocument } from "./bidi-document.ts";

/** A ticket with all that is printed on it. */
export interface PrintedTicket {
  readonly show: string;
  /** Date and time at the theatre. */
  readonly when: string;
  /** The same in microseconds since 1970; undefined for a show without a date. */
  readonly startsAt: number | undefined;
  readonly hall: string;
  /** Such as `Stalls A 12`. */
  readonly place: string;
  /** Labels and values: price, price type, tax. */
  readonly facts: readonly (readonly [label: string, value: string])[];
  /** Text of the QR code. */
  readonly code: string;
  readonly ticketId: string;
}

/** House that prints the tickets. */
export interface Letterhead {
  readonly name: string;
  readonly address?: string | undefined;
  /** `#8a1c3b`. */
  readonly colour: string;
  /** A PNG or JPEG picture. */
  readonly logo?: Uint8Array | undefined;
  /** Path of a font; undefined for the usual one. */
  readonly font?: string | undefined;
  readonly terms?: string | undefined;
}

const { resolve } = createRequire(import.meta.url);
// The fonts of PDF readers lack the letters of many names, such as Dvořák.
const FONTS = "@fontsource/dejavu-sans/files/dejavu-sans-latin-";
const REGULAR = resolve(`${FONTS}400-normal.woff`);
const BOLD = resolve(`${FONTS}700-normal.woff`);

/** PDFKit takes a parsed font, although its types do not say so. */
type Font = PDFKit.Mixins.PDFFontSource;

/** By path. With fonts that are parsed already, a document of two tickets takes 28 ms instead of 149 ms. */
const fonts = new Map<string, { readonly changedMs: number; readonly font: Font | undefined }>();

const MARGIN = 36;
const WIDTH = 420 - 2 * MARGIN;
const CODE_SIZE = 190;
const GREY = "#555555";

/** Makes a PDF with a page of size A5 for each ticket. */
export function ticketDocument(venue: Letterhead, tickets: readonly PrintedTicket[]): Promise<Buffer> {
  return writeDocument(
    venue,
    { size: "A5", margin: MARGIN, title: tickets[0]?.show ?? venue.name },
    (document) => {
      for (const ticket of tickets) drawTicket(document.addPage(), venue, ticket);
    },
  );
}

/** Makes a PDF with the venue's fonts, `regular` and `bold`. */
export function writeDocument(
  venue: Letterhead,
  { title, ...page }: { readonly size: string; readonly margin: number; readonly title: string },
  draw: (document: PDFKit.PDFDocument) => void,
): Promise<Buffer> {
  const document = new BidiDocument({
    ...page,
    autoFirstPage: false,
    info: { Title: title, Author: venue.name },
  });
  const own = venue.font === undefined ? undefined : fontAt(venue.font);
  document.registerFont("regular", own ?? fontAt(REGULAR)).registerFont("bold", own ?? fontAt(BOLD));
  draw(document);
  const chunks: Buffer[] = [];
  return new Promise((done, fail) => {
    document.on("data", (chunk: Buffer) => chunks.push(chunk));
    document.on("end", () => done(Buffer.concat(chunks)));
    document.on("error", fail);
    document.end();
  });
}

/** A venue may replace its font while the node runs. @returns undefined if the file is gone or damaged */
function fontAt(path: string): Font | undefined {
  const changedMs = statSync(path, { throwIfNoEntry: false })?.ctimeMs ?? 0;
  if (fonts.get(path)?.changedMs !== changedMs) fonts.set(path, { changedMs, font: printableFont(path) });
  return fonts.get(path)!.font;
}

function printableFont(path: string): Font | undefined {
  try {
    const font = openSync(path) as unknown as Font;
    new PDFDocument().font(font).text("Row A, Seat 12").end(); // Most tables are parsed only now.
    return font;
  } catch (error) {
    process.emitWarning(`${path}: tickets cannot be printed in this font: ${(error as Error).message}`);
    return undefined;
  }
}

function drawTicket(document: PDFKit.PDFDocument, venue: Letterhead, ticket: PrintedTicket): void {
  const { show, when, hall, place, facts, code, ticketId } = ticket;
  document.rect(0, 0, document.page.width, 8).fill(venue.colour);
  const headX = venue.logo === undefined ? MARGIN : MARGIN + 56;
  if (venue.logo !== undefined) document.image(Buffer.from(venue.logo), MARGIN, 22, { fit: [48, 32] });
  document.fillColor("#000000").font("bold").fontSize(11).text(venue.name, headX, 26);
  if (venue.address !== undefined) document.font("regular").fontSize(8).fillColor(GREY).text(venue.address);

  fitted(document, show, 20, 2).text(show, MARGIN, 72, { width: WIDTH });
  document
    .moveDown(0.3)
    .font("regular")
    .fontSize(11)
    .text(when, { width: WIDTH })
    .text(hall, { width: WIDTH });
  document.moveDown(0.6);
  fitted(document, place, 16, 1).fillColor(venue.colour).text(place, { width: WIDTH });
  document.moveDown(0.4).fontSize(9);
  for (const [label, value] of facts) {
    const { y } = document;
    document.font("regular").fillColor(GREY).text(label, MARGIN, y, { width: 110 });
    document.fillColor("#000000").text(value, MARGIN + 115, y, { width: WIDTH - 115 });
  }

  const codeY = Math.max(document.y + 14, 250);
  if (code !== "") drawCode(document, code, (document.page.width - CODE_SIZE) / 2, codeY, CODE_SIZE);
  document.font("regular").fontSize(8).fillColor(GREY);
  document.text(ticketId, MARGIN, codeY + CODE_SIZE + 4, { width: WIDTH, align: "center" });
  if (venue.terms === undefined) return;
  const termsY = document.y + 8;
  const height = document.page.height - MARGIN - termsY;
  document.fontSize(6.5).text(venue.terms, MARGIN, termsY, { width: WIDTH, height, ellipsis: true });
}

/** Chooses the largest font size with which a text takes at most so many lines. */
function fitted(
  document: PDFKit.PDFDocument,
  text: string,
  size: number,
  linesMax: number,
): PDFKit.PDFDocument {
  document.font("bold").fillColor("#000000");
  for (let each = size; each > 8; each--) {
    document.fontSize(each);
    const heightMax = linesMax * document.currentLineHeight(true) + 1;
    if (document.heightOfString(text, { width: WIDTH }) <= heightMax) break;
  }
  return document;
}

export function drawCode(
  document: PDFKit.PDFDocument,
  code: string,
  x: number,
  y: number,
  width: number,
): void {
  const { data, size } = encode(code, { ecc: "M", border: 2 });
  const module = width / size;
  data.forEach((row, nth) => {
    row.forEach((isDark, at) => {
      // Neighbours overlap a little, so that no reader draws white lines between them.
      if (isDark) document.rect(x + at * module, y + nth * module, module + 0.05, module + 0.05);
    });
  });
  document.fill("#000000");
}
