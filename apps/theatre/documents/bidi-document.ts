import bidiFactory, { type Bidi, type EmbeddingLevels } from "bidi-js";
import PDFDocument from "pdfkit";

/** The method with which PDFKit draws each line, after it has broken a text into lines. It has no public hook there. */
interface LineDrawing {
  _fragment(line: string, x: number, y: number, options: LineOptions): void;
}
type LineOptions = PDFKit.Mixins.TextOptions & { readonly lineWidth?: number };

// The package is CommonJS, and its types say otherwise.
const bidi = (bidiFactory as unknown as () => Bidi)();
const RIGHT_TO_LEFT = /[\u0590-\u08FF\uFB1D-\uFDFF\uFE70-\uFEFC]/;
/** What the font shapes as one: a word, which it turns round if its script runs from the right, or a single other character. */
const PIECE =
  /(?:(?=[\u0590-\u08FF\uFB1D-\uFDFF\uFE70-\uFEFC])\p{L}[\p{M}\u200C\u200D]*)+|(?:(?![\u0590-\u08FF\uFB1D-\uFDFF\uFE70-\uFEFC])\p{L}\p{M}*)+|./gsu;

/** A PDF whose Hebrew and Arabic words are in the order of the Unicode Bidirectional Algorithm. PDFKit puts all from left to right. */
export class BidiDocument extends PDFDocument {
  /** The text that is being drawn, if it needs reordering, and the end of its last drawn line. */
  #source: { readonly text: string; readonly levels: EmbeddingLevels; at: number } | undefined;

  override text(text: string, ...rest: unknown[]): this {
    this.#source = RIGHT_TO_LEFT.test(text)
      ? { text, levels: bidi.getEmbeddingLevels(text), at: 0 }
      : undefined;
    return super.text(text, ...(rest as []));
  }

  protected _fragment(written: string, x: number, y: number, options: LineOptions): void {
    const draw = (text: string, left: number, own: LineOptions): void =>
      (PDFDocument.prototype as unknown as LineDrawing)._fragment.call(this, text, left, y, own);
    if (this.#source === undefined) return draw(written, x, options);
    const pieces = this.#piecesOf(written.trimEnd());
    const widths = pieces.map((piece) => this.widthOfString(piece));
    const room = (options.lineWidth ?? 0) - widths.reduce((sum, width) => sum + width, 0);
    let left = x + (options.align === "right" ? room : options.align === "center" ? room / 2 : 0);
    for (const [at, piece] of pieces.entries()) {
      draw(piece, left, { ...options, align: "left" });
      left += widths[at]!;
    }
  }

  /** Lists the pieces of a line from left to right. */
  #piecesOf(line: string): string[] {
    const source = this.#source!;
    const found = source.text.indexOf(line, source.at);
    if (found >= 0) source.at = found + line.length;
    // A line is ordered as part of its paragraph, unless PDFKit has added an ellipsis or a hyphen to it.
    const [text, levels, start] =
      found >= 0 ? [source.text, source.levels, found] : [line, bidi.getEmbeddingLevels(line), 0];
    const pieces = new Map(Array.from(line.matchAll(PIECE), ({ 0: piece, index }) => [start + index, piece]));
    return bidi.getReorderedIndices(text, levels, start, start + line.length - 1).flatMap((at) => {
      const piece = pieces.get(at);
      if (piece === undefined || /\p{Bidi_Control}/u.test(piece)) return [];
      return levels.levels[at]! % 2 === 1 ? (bidi.getMirroredCharacter(piece) ?? piece) : piece;
    });
  }
}
