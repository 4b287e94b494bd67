import type { Contract, Fields } from "../contract.ts";
import { contractSchema } from "../wire/schema/contract-schema.ts";

/** Field of a reply with the code of a rejection, because the command has succeeded only in part; 0 stands for none. */
export interface EmbeddedRejection {
  /** `bidRejection`, or just `rejection`. Its value is in `bidRejectionValue`, if the contract has that. */
  readonly field: string;
  /** Member of the JSON form that explains it as an error would: `bidProblem`, or just `problem`. */
  readonly member: string;
}

/** Lists the embedded rejections among a reply's or a group's own fields. */
export function embeddedRejectionsOf(fields: Fields): EmbeddedRejection[] {
  return Object.entries(fields).flatMap(([field, { kind }]) => {
    const member = field.replace(/^rejection$/, "problem").replace(/Rejection$/, "Problem");
    return kind === "u16" && member !== field && !(member in fields) ? [{ field, member }] : [];
  });
}

/**
 * Makes the test whether a reply may have an embedded rejection. It reads no lists, and so is true for every reply whose
 * entries can have one. The test is on the hot path.
 *
 * @returns undefined if no reply of the contract can
 */
export function embeddedRejectionTest(
  contract: Contract,
): ((view: DataView, offset: number) => boolean) | undefined {
  const codeOffsets: (readonly number[] | "inList" | undefined)[] = [];
  for (const { id, fields } of Object.values(contract.replies)) {
    const own = embeddedRejectionsOf(fields).map(({ field }) => field);
    const isInList = Object.values(fields).some(
      (field) => field.kind === "group" && embeddedRejectionsOf(field.fields).length > 0,
    );
    if (isInList) codeOffsets[id] = "inList";
    else if (own.length > 0) {
      const block = contractSchema(contract).messages.find((message) => message.id === id)!;
      codeOffsets[id] = block.fields.filter(({ name }) => own.includes(name)).map(({ offset }) => offset);
    }
  }
  if (codeOffsets.length === 0) return undefined;
  return (view, offset) => {
    const offsets = codeOffsets[view.getUint16(offset + 2, true)];
    if (offsets === undefined) return false;
    if (offsets === "inList") return true;
    const blockLength = view.getUint16(offset, true); // A reply of an earlier version may lack the field.
    for (const at of offsets) {
      if (at < blockLength && view.getUint16(offset + HEADER_BYTES + at, true) !== 0) return true;
    }
    return false;
  };
}

const HEADER_BYTES = 8;
