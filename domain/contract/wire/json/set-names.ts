import type { SetDefinition } from "../../contract.ts";
import { camel } from "../schema/names.ts";

type NamedSet = Pick<SetDefinition, "bits" | "naming">;

/** Lists the names in JSON that documentation and errors offer for a set. */
export function offeredNames({ bits, naming }: NamedSet): string[] {
  return (naming?.offered ?? Object.keys(bits)).map(camel);
}

/** Returns the masks of all names that JSON may have for a set. */
export function masksByName({ bits, naming }: NamedSet): Map<string, number> {
  return new Map(Object.entries(naming?.bits ?? bits).map(([name, bit]) => [camel(name), (1 << bit) >>> 0]));
}

/** Makes the function that lists the bits of a value, each by its first name. */
export function namesOfBits(set: NamedSet): (value: number) => string[] {
  const all = [...masksByName(set)];
  const first = all.filter(([, mask], place) => all.findIndex(([, other]) => other === mask) === place);
  return (value) => first.filter(([, mask]) => (value & mask) !== 0).map(([name]) => name);
}
