import type { Contract, FieldDefinition, Fields } from "../../contract.ts";
import { CodedError } from "../../errors/coded-error.ts";

/** A message as code writes or reads it by offset, without the codecs that follow the contract. */
export interface FixedLayout {
  readonly message: string;
  /** Version whose fields the code knows. A writer states it in the header, so readers find later fields absent. */
  readonly version: number;
  /** Files that have the offsets. */
  readonly files: readonly string[];
  /**
   * Fields in the order of their bytes, separated by commas: `orderId id, reason u8 CancelReason optional since 2`. Those of
   * a group's entries follow the group: `fills group, fills.tradeId id`.
   */
  readonly fields: string;
}

/**
 * Checks that a contract has the layouts that code assumes. Fields of later versions may follow.
 *
 * @throws CodedError LAYOUT_CHANGED, naming message, field and files
 */
export function checkLayouts(contract: Contract, layouts: readonly FixedLayout[]): void {
  const { commands, events, queries, replies } = contract;
  for (const { message, version, files, fields } of layouts) {
    const definition = commands[message] ?? queries[message] ?? replies[message] ?? events[message];
    const found = fieldTexts(contract, definition?.fields ?? {}, version, "");
    const assumed = fields.split(",").map((field) => field.trim());
    const place = [...assumed, undefined].findIndex((field, nth) => field !== found[nth]);
    if (place < 0) continue;
    throw new CodedError(
      "LAYOUT_CHANGED",
      `${message} has ${quoted(found[place])} in the contract ${contract.name}, where code that uses offsets has ` +
        `${quoted(assumed[place])}: ${files.join(", ")}. Keep the fields of version ${version} as they are, and add a new one ` +
        `at the end, under a new version: since(${contract.version + 1}, optional(…)), or since(${contract.version + 1}, …, fallback)`,
    );
  }
}

const quoted = (field: string | undefined): string =>
  field === undefined ? "no further field" : `"${field}"`;

function fieldTexts(contract: Contract, fields: Fields, version: number, prefix: string): string[] {
  return Object.entries(fields).flatMap(([name, field]) => {
    const { since = 1, optional, offset } = field;
    if (since > version) return [];
    const words = [
      prefix + name,
      typeText(contract, field),
      ...(optional === true ? ["optional"] : []),
      ...(since > 1 ? [`since ${since}`] : []),
      ...(offset === undefined ? [] : [`at ${offset}`]),
    ];
    const inner =
      field.kind === "group" ? fieldTexts(contract, field.fields, version, `${prefix}${name}.`) : [];
    return [words.join(" "), ...inner];
  });
}

function typeText({ enums, sets }: Contract, field: FieldDefinition): string {
  if (field.kind === "enum") return `${enums[field.of].encoding} ${field.of}`;
  if (field.kind === "set") return `${sets[field.of].encoding} ${field.of}`;
  return field.kind === "ascii" ? `ascii ${field.length}` : field.kind;
}
