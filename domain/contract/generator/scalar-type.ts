import { isNumber } from "../wire/codec/scalar.ts";
import { pascal } from "../wire/schema/names.ts";
import type { Encoding, Enumeration, FlagSet } from "../wire/schema/schema.ts";

/** TypeScript type of a scalar, as source. */
export function scalarType(type: Encoding | Enumeration | FlagSet): string {
  if (type.kind === "enum" && type.semanticType === "Boolean") return "boolean";
  if (type.kind !== "encoding") return pascal(type.name);
  if (type.primitive === "char") return "string";
  return isNumber(type) ? "number" : "bigint";
}
