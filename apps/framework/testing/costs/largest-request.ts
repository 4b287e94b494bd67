import type { Contract, FieldDefinition } from "@lockstep/domain/contract/contract";
import { integerRange } from "@lockstep/domain/contract/values/integer-kinds";
import type { Random } from "../drawing/random.ts";

type Fields = Readonly<Record<string, FieldDefinition>>;

/** Pieces that fill texts: long repetitions may slow parsers down. */
const PIECES = [
  " ",
  "9",
  "A,",
  "1-9999 ",
  "1-9999,",
  "A-Z,",
  "a:1\n",
  "\n",
  "-",
  "1 2 odd ",
  "é",
  "é-",
  ", 1 places",
];

/** Generates the largest message that its contract allows: the longest texts, the fullest lists. */
export function largestRequest(contract: Contract, name: string, random: Random): object {
  const { commands, queries } = contract;
  return fieldsOf(contract, (commands[name] ?? queries[name]!).fields, random, 0);
}

function fieldsOf(contract: Contract, fields: Fields, random: Random, nth: number): object {
  return Object.fromEntries(
    Object.entries(fields).map(([name, field]) => [name, valueOf(contract, field, random, nth)]),
  );
}

function valueOf(contract: Contract, field: FieldDefinition, random: Random, nth: number): unknown {
  switch (field.kind) {
    case "enum":
      return random.pick(Object.values(contract.enums[field.of]!.values));
    case "set":
      return random.pick([0, ...Object.values(contract.sets[field.of]!.bits).map((bit) => 2 ** bit)]);
    case "bool":
      return random.chance(0.5);
    case "ascii":
      return "A".repeat(field.length);
    case "utf8":
      return textOf(field.bytesMax, random);
    case "data":
      return new Uint8Array(field.bytesMax).fill(random.below(256));
    case "group":
      return Array.from({ length: field.entriesMax }, (_, at) =>
        fieldsOf(contract, field.fields, random, at + 1),
      );
    default:
      return numberOf(field, random, nth);
  }
}

/** Generates a text, sometimes with a heading, so that parsers get past the first line. */
function textOf(bytesMax: number, random: Random): string {
  const piece = random.pick(PIECES);
  const text = (random.chance(0.5) ? "Stalls\nA: 1" : "") + piece.repeat(bytesMax);
  let end = bytesMax;
  while (new TextEncoder().encode(text.slice(0, end)).length > bytesMax) end = Math.floor(end / 2);
  return text.slice(0, end);
}

/** Generates a number for a list's entry. Entries differ, so that none is refused as a duplicate. */
function numberOf(
  field: FieldDefinition & { kind: Parameters<typeof integerRange>[0] },
  random: Random,
  nth: number,
): number | bigint {
  const [min, max] = integerRange(field.kind, field.optional === true).map(Number);
  const number = nth > 0 && random.chance(0.7) ? nth : random.pick([1, 1, 1, 2, nth, max!]);
  const within = Math.min(Math.max(number, min!), max!, Number.MAX_SAFE_INTEGER);
  return field.kind === "u64" ? BigInt(within) : within;
}
