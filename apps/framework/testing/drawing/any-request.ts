import type { Contract, FieldDefinition } from "@lockstep/domain/contract/contract";
import { integerRange } from "@lockstep/domain/contract/values/integer-kinds";
import type { Random } from "./random.ts";

type Fields = Readonly<Record<string, FieldDefinition>>;

/** Typical values of fields by the ends of their names; the first match applies. */
export type Draws<Host> = readonly (readonly [name: RegExp, draw: (host: Host, random: Random) => unknown])[];

const LARGEST = Number.MAX_SAFE_INTEGER;
/** Small numbers are often ids that exist. */
const NUMBERS: readonly number[] = [-1, 0, 1, 1, 1, 2, 2, 3, 10, 100, 10_000, LARGEST - 1, LARGEST];
const TEXTS: readonly string[] = ["", "a", "b"];

/** Generates fields for commands and queries from their contract: most are plausible, some are mistakes. */
export class AnyRequest<Host> {
  readonly #contract: Contract;
  readonly #draws: Draws<Host>;

  constructor(contract: Contract, draws: Draws<Host> = []) {
    this.#contract = contract;
    this.#draws = draws;
  }

  of(host: Host, name: string, random: Random): object {
    const { commands, queries } = this.#contract;
    return this.#fields(host, (commands[name] ?? queries[name]!).fields, random);
  }

  #fields(host: Host, fields: Fields, random: Random): object {
    const given = Object.entries(fields).filter(
      ([, { optional }]) => optional !== true || random.chance(0.5),
    );
    return Object.fromEntries(given.map(([name, field]) => [name, this.#value(host, name, field, random)]));
  }

  #value(host: Host, name: string, field: FieldDefinition, random: Random): unknown {
    const { enums, sets } = this.#contract;
    if (field.kind === "enum") return random.pick(Object.values(enums[field.of]!.values));
    if (field.kind === "set") {
      const bits = Object.values(sets[field.of]!.bits);
      return random.pick([0, ...bits.map((bit) => 1 << bit)]);
    }
    if (field.kind === "bool") return random.chance(0.5);
    const usual = this.#draws.find(([names]) => names.test(name));
    const drawn = usual?.[1](host, random);
    // Any other text would get nearly every request rejected.
    if ("format" in field) return drawn ?? "";
    if (field.kind === "ascii" || field.kind === "utf8") return drawn ?? random.pick(TEXTS);
    if (field.kind === "data") return drawn ?? new Uint8Array(random.below(3));
    if (field.kind === "group") {
      return Array.from({ length: random.below(5) }, () => this.#fields(host, field.fields, random));
    }
    return inRange(Number(drawn ?? random.pick(NUMBERS)), field.kind, field.optional === true);
  }
}

/** Maps the largest test number to the largest one that the field accepts. */
function inRange(
  value: number,
  kind: Parameters<typeof integerRange>[0],
  isOptional: boolean,
): number | bigint {
  const [min, max] = integerRange(kind, isOptional).map(Number);
  const number = Math.min(Math.max(value, min!), max!, LARGEST);
  return kind === "u64" ? BigInt(number) : number;
}
