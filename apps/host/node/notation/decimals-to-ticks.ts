import { withoutTrailingZeros } from "@lockstep/domain/contract/values/text";
import { keepDecimals, writtenDecimal } from "@lockstep/domain/contract/wire/json/parse-json";
import type { RequestEntry } from "@lockstep/gateway/catalog";
import { LockstepError, UnitError } from "@lockstep/gateway/client";
import type { Fields } from "@lockstep/gateway/http/field-forms";
import { Problem } from "@lockstep/gateway/problem";
import { andThen, type Awaitable, mapAll } from "@lockstep/gateway/requests/awaitable";
import { areOtherForms, type FormTree, formTreeOf, type OtherForm } from "./other-forms.ts";
import { isName, type KnownUnits, type UnitLookup } from "./unit-lookup.ts";
import { NO_SCOPE, type TextIds, type Unit } from "./units.ts";

/** Request member that asks for the other forms in the reply, for requests without such a form themselves. */
export const DECIMALS_OPTION = "decimals";

/** Reads one kind of request, given in any forms, as the fields of its contract. */
export class RequestReader {
  /** Forms that name a thing beside the one that the request is about: `baseAsset`. */
  readonly references: readonly OtherForm[];
  readonly textIds: TextIds | undefined;
  /** See `Unit.standInsOf`. */
  readonly standIns: Fields | undefined;
  /** Id of a unit that a later version has added to a command, to check the thing that it names: `marketId` of a cancel. */
  readonly guard: { readonly form: OtherForm; readonly since: number } | undefined;
  readonly #entry: RequestEntry;
  readonly #units: readonly Unit[];
  readonly #tree: FormTree;
  /** Undefined if the contract has a field `decimals` of its own, as that of an asset does. */
  readonly #option: string | undefined;
  readonly #members: ReadonlySet<string>;

  constructor(entry: RequestEntry, units: readonly Unit[]) {
    this.#entry = entry;
    this.#units = units;
    this.#tree = formTreeOf(entry.fields, units);
    this.#option = DECIMALS_OPTION in entry.fields ? undefined : DECIMALS_OPTION;
    this.#members = new Set([...this.#tree.forms.keys(), ...Object.keys(entry.fields)]);
    this.references = [...this.#tree.forms.values()].filter(
      ({ field, name, unit }) => unit !== undefined && field === `${name}Id` && name !== unit.name,
    );
    this.textIds = units.map((unit) => unit.textIdsOf?.(entry)).find(Boolean);
    this.standIns = units.map((unit) => unit.standInsOf?.(entry)).find(Boolean);
    const form = units.map(({ name }) => this.#tree.forms.get(name)).find(Boolean);
    const { since, optional } =
      form === undefined || entry.kind === "query" ? NO_FIELD : entry.fields[form.field];
    this.guard = optional === true && since !== undefined ? { form: form!, since } : undefined;
  }

  hasOtherForms(given: Fields): boolean {
    return areOtherForms(this.#tree, given);
  }

  hasOption(given: Fields): boolean {
    return this.#option !== undefined && this.#option in given;
  }

  /** True if the reply is to have the other forms: as the option says, or else if the request has one. */
  wantsOtherForms(given: Fields, hasOtherForms: boolean): boolean {
    const option = this.#option && given[this.#option];
    if (option === undefined || option === null) return hasOtherForms;
    if (option === true || option === "true") return true;
    if (option === false || option === "false") return false;
    throw invalid(DECIMALS_OPTION, option, "true or false");
  }

  /** Returns the request with the contract's numbers in place of its text ids. @throws Problem */
  withNumberIds(given: Fields): Fields {
    if (this.textIds?.areIn(given) !== true) return given;
    const fields = copyOf(given, () => true);
    this.textIds.read(fields);
    return fields;
  }

  /** Returns only the members that are in the contract's own form. */
  withoutOtherForms(given: Fields): Fields {
    return copyOf(given, (name) => name !== this.#option && !this.#tree.forms.has(name));
  }

  withoutGuard(given: Fields): Fields {
    const { name, field } = this.guard!.form;
    return copyOf(given, (each) => each !== name && each !== field);
  }

  /** Does the check of `guard` in the service's place. @throws Problem */
  checkGuard(given: Fields, { scopes }: KnownUnits, named: unknown): void {
    const { name, field, unit } = this.guard!.form;
    const { list, thing } = scopes[this.#units.indexOf(unit!)];
    if (thing === undefined || list.idOf(thing) === list.idOf(named)) return;
    const member = isName(given[name]) ? name : field;
    throw invalid(
      member,
      given[member],
      `the ${name} of what the command names, which is ${list.idOf(thing)}`,
    );
  }

  /** @throws Problem. Otherwise an amount would be refused because its asset has a misspelt name */
  checkMembers(given: Fields): void {
    if (this.#entry.kind === "query") return; // Queries have options beside their fields.
    for (const name in given) {
      if (this.#members.has(name) || name === this.#option) continue;
      const [field, expected] = [name.slice(0, SHOWN_MAX), [...this.#members].join(", ")];
      const detail = `Unknown field ${field}; the fields are ${expected}. Nothing was applied.`;
      throw new Problem("UNKNOWN_FIELD", detail, { field, expected });
    }
  }

  /** @throws Problem with the expected value */
  read(given: Fields, known: KnownUnits, lookup: UnitLookup): Awaitable<Fields> {
    const fields: Record<string, unknown> = {};
    for (const unit of this.#units) {
      const defaults = unit.defaultsOf?.(this.#entry, given);
      if (defaults !== undefined) Object.assign(fields, defaults);
    }
    return this.#readObject(this.#tree, given, fields, known, lookup);
  }

  /** Reads the request, or a row of one of its lists, into `fields`. */
  #readObject(
    tree: FormTree,
    given: Fields,
    fields: Record<string, unknown>,
    known: KnownUnits,
    lookup: UnitLookup,
  ): Awaitable<Fields> {
    for (const name in given) {
      const form = tree.forms.get(name);
      if (form !== undefined) fields[form.field] = this.#readForm(form, given, known);
      // An assignment would hide this member from the contract, which refuses it.
      else if (name === "__proto__") {
        Object.defineProperty(fields, name, { value: given[name], enumerable: true });
      } else if (name !== this.#option || tree !== this.#tree) fields[name] = given[name];
    }
    keepDecimals(given, fields);
    if (tree.lists.size === 0) return fields;
    const lists = [...tree.lists].filter(([name]) => Array.isArray(given[name]));
    const read = mapAll(lists, ([name, rowTree]) => {
      const rows = mapAll(given[name] as readonly unknown[], (row) => {
        if (typeof row !== "object" || row === null) return row;
        return andThen(lookup.ofRow(row as Fields, given, known), (own) =>
          this.#readObject(rowTree, row as Fields, {}, own, lookup),
        );
      });
      return andThen(rows, (all) => (fields[name] = all));
    });
    return andThen(read, () => fields);
  }

  #readForm(form: OtherForm, given: Fields, { scopes, refusal }: KnownUnits): number | null {
    const { name, field, unit } = form;
    let value = given[name];
    if (given[field] !== undefined) throw invalid(name, value, `${field} or ${name}, not both`);
    if (value === null) return null;
    const decimal = typeof value === "number" ? writtenDecimal(given, name) : undefined;
    if (decimal !== undefined) value = withoutTrailingZeros(decimal);
    if (!isName(value)) throw invalid(name, value, "text, such as 585.33 or BTC-USD");
    try {
      const number = form.read(value, unit === undefined ? NO_SCOPE : scopes[this.#units.indexOf(unit)]);
      if (number !== undefined) return number;
    } catch (error) {
      if (error instanceof UnitError) throw invalid(name, value, error.expected);
      if (error instanceof LockstepError) throw invalid(name, value, `a known ${unit?.name}`);
      throw error;
    }
    if (refusal !== undefined) throw refusal;
    const kinds = this.#units.map((each) => `${/^[aeiou]/.test(each.name) ? "an" : "a"} ${each.name}`);
    throw invalid(name, value, `the name of ${kinds.join(" or ")} beside it; without one, say ${field}`);
  }
}

const SHOWN_MAX = 60;
const NO_FIELD: { readonly since?: number; readonly optional?: boolean } = {};

function copyOf(given: Fields, isKept: (name: string) => boolean): Record<string, unknown> {
  const copy = Object.fromEntries(Object.entries(given).filter(([name]) => isKept(name)));
  keepDecimals(given, copy);
  return copy;
}

function invalid(field: string, value: unknown, expected: string): Problem {
  const shown = typeof value === "string" ? value.slice(0, SHOWN_MAX) : value;
  const detail = `${field} is ${JSON.stringify(shown)}; it takes ${expected}. Nothing was applied.`;
  return new Problem("OUT_OF_RANGE", detail, { field, value: shown, expected });
}
