import type { Contract } from "../contract.ts";
import { contractSchema, effectSchema, timerSchema } from "./contract-schema.ts";

/**
 * Describes everything that two programs must have in common to exchange messages of a contract, as one text:
 * the definitions of messages, channels and rejections, and their layout in bytes. Texts for people and the
 * order of unordered parts are left out, so that neither a better wording nor a moved line changes the shape.
 */
export function contractShape(extended: Contract): string {
  // Extensions have shapes and versions of their own.
  const rejections = Object.entries(extended.rejections).filter(
    ([, { extension }]) => extension === undefined,
  );
  const contract = { ...extended, rejections: Object.fromEntries(rejections) };
  const withoutDocs = ([name, definition]: [string, object]) => [
    name,
    { ...definition, docs: undefined, naming: undefined },
  ];
  const effects = Object.entries(contract.effects ?? {}).map(
    ([name, { result = {}, resultId, ...effect }]) => [
      name,
      { ...effect, result: { id: resultId ?? effect.id, fields: result } },
    ],
  );
  const shape = {
    ...contract,
    calls: undefined, // Callers of this service do not depend on the services that it calls.
    effects: effects.length === 0 ? undefined : Object.fromEntries(effects),
    enums: Object.entries(contract.enums).map(withoutDocs).sort(byName),
    sets: Object.entries(contract.sets).map(withoutDocs).sort(byName),
    layout: [contractSchema, timerSchema, effectSchema]
      .flatMap((schemaOf) => schemaOf(contract).messages)
      .sort((a, b) => a.id - b.id),
  };
  return JSON.stringify(shape, canonical);
}

/**
 * Replaces values for `JSON.stringify`: leaves out docs, examples, JSON defaults and the rules of admission, and sorts
 * names. Fields keep the order of their bytes.
 */
function canonical(key: string, value: unknown): unknown {
  if (typeof value === "bigint") return `${value}n`;
  if (key === "doc" && typeof value === "string") return undefined;
  if ((key === "declared" || key === "starts") && Array.isArray(value)) return undefined;
  if (["example", "absent", "movesMoney", "grantsAccess", "reducesRisk"].includes(key)) return undefined;
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return key === "fields"
    ? Object.entries(value)
    : Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}

function byName(one: readonly unknown[], other: readonly unknown[]): number {
  return String(one[0]) < String(other[0]) ? -1 : 1;
}
