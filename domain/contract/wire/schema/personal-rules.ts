import type { Contract, FieldDefinition, Fields } from "../../contract.ts";
import { ContractError } from "../../errors/contract-error.ts";

/** True if a field, or one within a group, is marked `personal`. */
export function hasPersonalFields(fields: Fields): boolean {
  return Object.values(fields).some((field) =>
    field.kind === "group" ? hasPersonalFields(field.fields) : "personal" in field,
  );
}

/** Checks that the node can encrypt every personal field that enters the log. @throws ContractError */
export function checkPersonalFields({ commands, queries, effects = {} }: Contract): void {
  for (const [name, { fields }] of Object.entries({ ...commands, ...queries })) checkOwners(name, fields, {});
  for (const [name, { result = {} }] of Object.entries(effects)) {
    if (!hasPersonalFields(result)) continue;
    const expected = "no personal field: let the effect's function send a command instead";
    throw new ContractError("BAD_CONTRACT", `${name}.result`, "personal", expected);
  }
}

function checkOwners(path: string, fields: Fields, outer: Fields): void {
  const visible = { ...outer, ...fields };
  for (const [name, field] of Object.entries(fields)) {
    if (field.kind === "group") checkOwners(`${path}.${name}`, field.fields, visible);
    if (!("personal" in field) || field.personal === undefined) continue;
    const { of } = field.personal;
    const owners = of.flatMap((owner) => visible[owner] ?? []);
    if (field.kind === "utf8" && (of.length === 0 || (owners.length > 0 && owners.every(isOwner)))) continue;
    throw new ContractError(
      "BAD_CONTRACT",
      `${path}.${name}`,
      `of ${of.join(", ")}`,
      "a utf8 field whose `of` names an id, u32 or u53 of the same request, or a personal field without `of`",
    );
  }
}

function isOwner(field: FieldDefinition): boolean {
  if (field.kind === "utf8") {
    return field.personal?.of.length === 0 && field.personal.byFirstLine !== true && !("format" in field);
  }
  return field.kind === "id" || field.kind === "u32" || field.kind === "u53";
}
