/** A drawn seat. */
export interface Cell {
  readonly category: number;
  /** Letter of the hall text, such as `w` for a wheelchair; empty for a plain seat. */
  readonly letter: string;
}

/** Grid of a hall, from the stage to the back. A place without a seat is undefined. */
export type Drawing = readonly (readonly (Cell | undefined)[])[];

export interface Place {
  readonly row: number;
  readonly column: number;
}

/** `sides` has the odd numbers on the left and the even ones on the right, both from the middle. */
export type Numbering = "left" | "right" | "sides";

const PART_NAMES = ["Stalls", "Balcony", "Gallery"];

/** Fills the rectangle between two corners. @param cell undefined removes the seats */
export function paint(drawing: Drawing, from: Place, to: Place, cell: Cell | undefined): Drawing {
  const isBetween = (at: number, one: number, other: number): boolean => (at - one) * (at - other) <= 0;
  const columnCount = Math.max(drawing[0]?.length ?? 0, from.column + 1, to.column + 1);
  return Array.from({ length: Math.max(drawing.length, from.row + 1, to.row + 1) }, (_line, row) =>
    Array.from({ length: columnCount }, (_place, column) =>
      isBetween(row, from.row, to.row) && isBetween(column, from.column, to.column)
        ? cell
        : drawing[row]?.[column],
    ),
  );
}

/** Lists the rows of each part of the hall. An empty row ends a part. */
export function partsOf(drawing: Drawing): number[][] {
  const parts: number[][] = [];
  for (const [row, cells] of drawing.entries()) {
    if (!cells.some(Boolean)) continue;
    if (parts.at(-1)?.at(-1) === row - 1) parts.at(-1)!.push(row);
    else parts.push([row]);
  }
  return parts;
}

export const partName = (nth: number): string => PART_NAMES[nth] ?? `Part ${nth + 1}`;

/** Names the rows of a part: A to Z, then AA, AB. */
export const rowName = (nth: number): string =>
  (nth < 26 ? "" : rowName(Math.floor(nth / 26) - 1)) + String.fromCharCode(65 + (nth % 26));

/** Writes a drawing as the text of a hall. Each empty place is an aisle, so that the rows keep their positions. */
export function textOfDrawing(drawing: Drawing, numbering: Numbering): string {
  const used = (drawing[0] ?? []).flatMap((_, column) =>
    drawing.some((cells) => cells[column]) ? [column] : [],
  );
  const lines = partsOf(drawing).flatMap((rows, nth) => {
    const { category } = drawing[rows[0]!]!.find(Boolean)!;
    const seats = rows.map((row, at) => {
      const cells = drawing[row]!.slice(used[0], used.at(-1)! + 1);
      return `${rowName(at)}: ${seatsText(cells, category, numbering)}`;
    });
    return [`${partName(nth)}, category ${category}`, ...seats];
  });
  return lines.join("\n");
}

function seatsText(cells: Drawing[number], usual: number, numbering: Numbering): string {
  const columns = cells.flatMap((cell, column) => (cell ? [column] : []));
  const leftCount = columns.filter((column) => column < cells.length / 2).length;
  const numberOf = (nth: number): number => {
    if (numbering !== "sides") return numbering === "left" ? nth + 1 : columns.length - nth;
    return nth < leftCount ? 2 * (leftCount - nth) - 1 : 2 * (nth - leftCount + 1);
  };
  let category = usual;
  const words = cells.map((cell, column) => {
    if (cell === undefined) return "|";
    const price = cell.category === category ? "" : `category ${cell.category} `;
    ({ category } = cell);
    const number = numberOf(columns.indexOf(column));
    return `${price}${number}-${number}${cell.letter}`; // A row with a number alone could have so many seats.
  });
  return words.join(" ");
}
