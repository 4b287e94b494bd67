import type { FieldDefinition } from "@lockstep/domain/contract/contract";
import { MOMENT, readMoment } from "@lockstep/domain/contract/values/moment";
import { currencyOf } from "@lockstep/domain/contract/values/money";
import { UnitError } from "@lockstep/gateway/client";
import { dateOf } from "@lockstep/gateway/http/csv";
import { amountForm, nameWithout } from "./amounts.ts";
import type { Conversion, Unit } from "./units.ts";

/** Readable form of a contract's field. */
export interface OtherForm extends Conversion {
  /** Field of the contract: `amountCents`. */
  readonly field: string;
  /** Name of this form: `amount`. */
  readonly name: string;
  /** Unit that it depends on; undefined if the contract alone is enough. */
  readonly unit: Unit | undefined;
}

/** Other forms of a message's fields, by their names, and those of its lists. */
export interface FormTree {
  readonly forms: ReadonlyMap<string, OtherForm>;
  /** Lists by name; only those with such forms. */
  readonly lists: ReadonlyMap<string, FormTree>;
}

export function formTreeOf(
  fields: Readonly<Record<string, FieldDefinition>>,
  units: readonly Unit[],
): FormTree {
  const lists = Object.entries(fields).flatMap(([name, field]) => {
    const tree = field.kind === "group" ? formTreeOf(field.fields, units) : undefined;
    return tree === undefined || isEmpty(tree) ? [] : [[name, tree] as const];
  });
  const forms = otherFormsOf(fields, units).map((form) => [form.name, form] as const);
  return { forms: new Map(forms), lists: new Map(lists) };
}

export const isEmpty = ({ forms, lists }: FormTree): boolean => forms.size + lists.size === 0;

/** True if fields, or those in their lists, are given in other forms. Called for every request. */
export function areOtherForms(
  { forms, lists }: FormTree,
  fields: Readonly<Record<string, unknown>>,
): boolean {
  for (const name in fields) {
    if (forms.has(name)) return true;
    const tree = lists.get(name);
    const entries = fields[name];
    if (tree === undefined || !Array.isArray(entries)) continue;
    if (entries.some((entry) => typeof entry === "object" && entry !== null && areOtherForms(tree, entry))) {
      return true;
    }
  }
  return false;
}

/** Lists the other forms of a message's or group's own fields; they follow from names and units in the contract. */
export function otherFormsOf(
  fields: Readonly<Record<string, FieldDefinition>>,
  units: readonly Unit[],
): OtherForm[] {
  const forms = Object.entries(fields).flatMap(([field, definition]) => {
    const unit = units.find((each) => each.formOf(field, definition) !== undefined);
    const [name, conversion] = unit?.formOf(field, definition) ?? ownFormOf(field, definition) ?? [field];
    return name in fields || conversion === undefined ? [] : [{ field, name, unit, ...conversion }];
  });
  const derived = units.flatMap((unit) =>
    (unit.derivedOf?.(fields) ?? []).map((member): OtherForm => ({
      ...member,
      unit,
      read: () => undefined,
      write: (_value, { thing }) => (thing === undefined ? undefined : member.write(thing)),
    })),
  );
  return [...forms, ...derived];
}

/** Returns the form of a date, or of an amount in a currency that the contract names. */
function ownFormOf(
  field: string,
  definition: FieldDefinition,
): readonly [name: string, how: Conversion] | undefined {
  const { unit = "" } = definition;
  if (unit === MOMENT) return [nameWithout("Us", field, "Date"), moment];
  const currency = currencyOf(unit);
  return currency && amountForm(field, definition, () => currency);
}

const moment: Conversion = {
  example: "2026-01-31T09:30:00Z",
  read(text) {
    const us = readMoment(text);
    if (typeof us === "string") throw new UnitError("time", text, us);
    return us;
  },
  // Spreadsheets recognise a date without a zone.
  write: (us, _scope, isTable) => (isTable ? dateOf(us).slice(0, 19).replace("T", " ") : dateOf(us)),
};
