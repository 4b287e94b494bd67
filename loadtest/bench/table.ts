import { drawCells } from "@lockstep/test-kit/drawing/table-drawing";

/** Formats lines with columns: the first to the left, the others to the right. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const isRight = head.map((_, column) => column > 0);
  return drawCells([head, ...rows], isRight);
}
