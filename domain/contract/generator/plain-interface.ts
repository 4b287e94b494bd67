import { isArray, mayLack, type Part, propertyName, type Shape, storedFields } from "../wire/codec/shape.ts";
import { pascal } from "../wire/schema/names.ts";
import type { Field } from "../wire/schema/schema.ts";
import { scalarType } from "./scalar-type.ts";
import { documented } from "./source.ts";

/** Members of the plain object of a message, entry or composite: the source lines of each. */
export function plainMembers(shape: Shape): string[][] {
  const fields = storedFields(shape).map((field) => {
    const name = propertyName(field.name);
    const type = plainType(field);
    return documented(field.doc, mayLack(field) ? `${name}?: ${type} | undefined;` : `${name}: ${type};`);
  });
  const parts = shape.parts.map((part) => {
    // Programs that were written before the part was added leave it out.
    const mark = part.since > 0 ? ["?", " | undefined"] : ["", ""];
    return documented(part.doc, `${part.name}${mark[0]}: ${plainPart(part)}${mark[1]};`);
  });
  return [...fields, ...parts];
}

/**
 * Name of the plain object's type. Entries have a suffix, because the name of their group stands for a list.
 */
export function plainName(shape: Shape): string {
  return shape.parent === undefined ? shape.base : `${shape.base}Entry`;
}

function plainType({ type, ...field }: Field): string {
  if (type.kind === "composite") return pascal(type.name);
  return isArray({ type, ...field }) ? `readonly ${scalarType(type)}[]` : scalarType(type);
}

function plainPart(part: Part): string {
  if (part.kind === "group") return `readonly ${plainName(part.entry)}[]`;
  return part.text === undefined ? "Uint8Array" : "string";
}
