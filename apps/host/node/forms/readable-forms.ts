import { LockstepError, UnitError } from "@lockstep/gateway/client";
import type { FieldDefinition } from "@lockstep/domain/contract/contract";
import type { RequestEntry } from "@lockstep/gateway/catalog";
import type { Caller } from "@lockstep/gateway/cluster-port";
import type { FieldForm, FieldForms, Fields, Translation } from "@lockstep/gateway/http/field-forms";
import type { GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import type { Wording } from "@lockstep/gateway/requests/rejection-texts";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import { Problem, RejectedError } from "@lockstep/gateway/problem";
import { keepDecimals, writtenDecimal } from "@lockstep/domain/contract/wire/json/parse-json";
import { withoutTrailingZeros } from "@lockstep/domain/contract/values/text";
import { assetUnit } from "./asset-unit.ts";
import { NamedThings } from "./named-things.ts";
import {
  areOtherForms,
  type FormTree,
  formTreeOf,
  isEmpty,
  type OtherForm,
  otherFormsOf,
} from "./other-forms.ts";
import type { Scope, Unit, UnitSource, WordingUnit } from "./units.ts";

/** Request member that asks for decimal forms in the answer, for requests without such a form themselves. */
const WISH = "decimals";

/**
 * Makes a gateway's `forms`, which are undefined if no contract has a field with another form.
 *
 * @param ofFeatures units beside assets
 */
export function readableFormsOf(
  ofFeatures: readonly (Unit | WordingUnit)[] = [],
): (cluster: GatewayCluster) => FieldForms | undefined {
  return (cluster) => {
    const { requests } = cluster.catalog;
    const paths = new Set(requests.map(({ service, name }) => `${service}.${name}`));
    const all = [...ofFeatures, assetUnit].filter(
      (unit) => !("listedBy" in unit) || paths.has(unit.listedBy),
    );
    const units = all.filter((unit) => "listedBy" in unit);
    const hasForms = requests.some(({ fields, replies }) =>
      [fields, ...replies.map(({ definition }) => definition.fields)].some(
        (each) => !isEmpty(formTreeOf(each, units)),
      ),
    );
    return hasForms
      ? new ReadableForms(
          cluster,
          units,
          all.flatMap(({ wording }) => wording ?? []),
        )
      : undefined;
  };
}

/**
 * Accepts and returns dates, decimals and names as people write them, beside the contract's microseconds, integers and
 * ids. The names and units in any contract are enough.
 */
class ReadableForms implements FieldForms {
  readonly #units: readonly Unit[];
  readonly #sources: readonly UnitSource<unknown>[];
  readonly #things: NamedThings;
  readonly #ofEntries = new Map<RequestEntry, FormTree>();
  readonly #ofReplies = new WeakMap<object, ReadonlyMap<string, OtherForm>>();

  constructor(
    cluster: GatewayCluster,
    units: readonly Unit[],
    readonly wordings: readonly Wording[],
  ) {
    this.#units = units;
    this.#sources = units.map((unit) => unit.open(cluster));
    this.#things = new NamedThings(
      cluster,
      units.map(({ name }) => name),
    );
  }

  areIn(entry: RequestEntry, fields: Fields): boolean {
    return areOtherForms(this.#formsOf(entry), fields) || (WISH in fields && !hasOwnWish(entry));
  }

  async translate(entry: RequestEntry, given: Fields, caller: Caller): Promise<Translation> {
    const { [WISH]: wish = "true", ...others } = given;
    const fields = hasOwnWish(entry) ? given : others;
    if (fields !== given && String(wish) !== "true") throw invalid(WISH, wish, "true, or to be left out");
    const tree = this.#formsOf(entry);
    if (entry.kind === "command") refuseUnknown(entry, tree.forms, fields); // Queries have options beside their fields.
    keepDecimals(given, fields);
    const units = await this.#unitsOf(entry, fields, caller);
    const translated = await this.#read(entry, tree, fields, units, caller);
    const defaults = this.#units.map((unit) => unit.defaultsOf?.(entry, fields));
    return {
      fields: Object.assign({}, ...defaults, translated) as Fields,
      answer: (reply, isTable = false) => {
        const message = entry.replies.find(({ name }) => kebab(name) === reply["reply"]) ?? entry.replies[0]!;
        return this.#write(message.definition.fields, reply, units.scopes, isTable);
      },
    };
  }

  describe(fields: Readonly<Record<string, FieldDefinition>>, of: "request" | "reply"): FieldForm[] {
    const forms = otherFormsOf(fields, this.#units).map(({ field, name, example }) => {
      const description = `${fields[field]!.doc}, such as ${example}`;
      return { field, name, schema: { type: "string", description } };
    });
    return of === "reply" || WISH in fields
      ? forms
      : [...forms, { field: undefined, name: WISH, schema: WISH_SCHEMA }];
  }

  /** Reads the fields of a request, or of an entry in one of its lists, which may name its own unit. */
  async #read(
    entry: RequestEntry,
    tree: FormTree,
    given: Fields,
    units: KnownUnits,
    caller: Caller,
  ): Promise<Fields> {
    const members = Object.entries(given).map(async ([name, value]): Promise<readonly [string, unknown]> => {
      const list = tree.lists.get(name);
      if (list !== undefined && Array.isArray(value)) {
        const parts = value.map(async (part: unknown) => {
          if (typeof part !== "object" || part === null) return part;
          const hasOwn = this.#nameUnits(part) || this.#things.haveUnits(entry.service, part as Fields);
          const own = hasOwn ? await this.#unitsOf(entry, { ...given, ...part }, caller) : units;
          return this.#read(entry, list, part as Fields, own, caller);
        });
        return [name, await Promise.all(parts)];
      }
      const form = tree.forms.get(name);
      if (form === undefined) return [name, value];
      if (given[form.field] !== undefined) throw invalid(name, value, `${form.field} or ${name}, not both`);
      const decimal = writtenDecimal(given, name);
      const written = decimal === undefined ? value : withoutTrailingZeros(decimal);
      return [form.field, value === null ? null : read(form, written, units)];
    });
    const fields = Object.fromEntries(await Promise.all(members)) as Fields;
    keepDecimals(given, fields);
    return fields;
  }

  /** Returns the forms of a request's fields, cached by its entry, because every request needs them. */
  #formsOf(entry: RequestEntry): FormTree {
    let tree = this.#ofEntries.get(entry);
    if (tree === undefined) {
      tree = formTreeOf(entry.fields, this.#units);
      this.#ofEntries.set(entry, tree);
    }
    return tree;
  }

  /** Adds the other forms, each after the field that it belongs to. */
  #write(
    definitions: Readonly<Record<string, FieldDefinition>>,
    object: Fields,
    outer: Scopes,
    isTable: boolean,
  ): Fields {
    const scopes = new Map(
      [...outer].map(([unit, scope]) => [unit, narrowed(scope, object[`${unit.name}Id`])]),
    );
    const forms = this.#replyFormsOf(definitions);
    const exact = Object.assign(
      {},
      ...[...scopes].map(([unit, { thing }]) => thing && unit.exactTextsOf?.(object, thing)),
    ) as Readonly<Record<string, string | undefined>>;
    const members = Object.entries(object).flatMap(([name, value]): [string, unknown][] => {
      const definition = definitions[name];
      if (definition?.kind === "group") {
        return [
          [name, (value as Fields[]).map((entry) => this.#write(definition.fields, entry, scopes, isTable))],
        ];
      }
      const form = forms.get(name);
      const text = exact[name] ?? form?.write(value as number, scopeOf(form, scopes), isTable);
      return text === undefined ? [[name, value]] : [[name, value], [form!.name, text]]; // prettier-ignore
    });
    return Object.fromEntries(members) as Fields;
  }

  /** Returns the forms of a reply's fields, by field; cached, because each row of a list needs them. */
  #replyFormsOf(definitions: Readonly<Record<string, FieldDefinition>>): ReadonlyMap<string, OtherForm> {
    let forms = this.#ofReplies.get(definitions);
    if (forms === undefined) {
      forms = new Map(otherFormsOf(definitions, this.#units).map((form) => [form.field, form]));
      this.#ofReplies.set(definitions, forms);
    }
    return forms;
  }

  /** Finds the units of a request: named by the request itself, or by a thing that it names. */
  async #unitsOf(entry: RequestEntry, fields: Fields, caller: Caller): Promise<KnownUnits> {
    const { ids, refusal } = await this.#unitIdsOf(entry, fields, caller);
    const things: unknown[] = [];
    for (const [at, unit] of this.#units.entries()) {
      const name = ids[unit.name] ?? idOf(ids[`${unit.name}Id`]);
      things.push(isName(name) ? await this.#sources[at].named(name) : undefined);
    }
    const lists = await Promise.all(this.#sources.map((source) => source.list())); // Last: they then have the names.
    const scopes = lists.map(
      (list, at) => [this.#units[at], { list, thing: things[at] ?? list.usual }] as const,
    );
    return { scopes: new Map(scopes), refusal };
  }

  async #unitIdsOf(
    entry: RequestEntry,
    fields: Fields,
    caller: Caller,
  ): Promise<{ readonly ids: Fields; readonly refusal?: RejectedError }> {
    if (this.#nameUnits(fields)) return { ids: fields };
    const inLists = Object.values(fields).map((value) => (Array.isArray(value) ? (value[0] as unknown) : {}));
    const things = Object.assign({}, ...inLists, fields) as Fields;
    try {
      return { ids: (await this.#things.unitIdsOf(entry.service, things, caller)) ?? {} };
    } catch (error) {
      if (error instanceof RejectedError) return { ids: {}, refusal: error };
      throw error;
    }
  }

  /** True if fields state units themselves. */
  #nameUnits(fields: object): boolean {
    return this.#units.some(({ name }) => name in fields || `${name}Id` in fields);
  }
}

type Scopes = ReadonlyMap<Unit, Scope>;

interface KnownUnits {
  readonly scopes: Scopes;
  /** Refusal of the query for a thing that the request names; the service itself may accept the request. */
  readonly refusal?: RejectedError | undefined;
}

const WISH_SCHEMA = {
  type: "boolean",
  description: "true: the response includes symbols, decimals and dates next to its numbers",
};

/** True if the contract has a field `decimals` of its own, as that of an asset does. */
const hasOwnWish = ({ fields }: RequestEntry): boolean => WISH in fields;

/** Parameters of a URL are texts. */
const idOf = (value: unknown): number | undefined => (value === undefined ? undefined : Number(value));

const isName = (value: unknown): value is string | number =>
  typeof value === "string" || typeof value === "number";

/** @throws Problem. Otherwise an amount would be refused because its asset has a misspelt name */
function refuseUnknown({ fields }: RequestEntry, forms: ReadonlyMap<string, OtherForm>, given: Fields): void {
  const field = Object.keys(given).find((name) => !Object.hasOwn(fields, name) && !forms.has(name));
  if (field === undefined) return;
  const expected = [...forms.keys(), ...Object.keys(fields)].join(", ");
  const detail = `Unknown field ${field.slice(0, 60)}; the fields are ${expected}. Nothing was applied.`;
  throw new Problem("UNKNOWN_FIELD", detail, { field: field.slice(0, 60), expected });
}

/** @throws Problem with the expected value */
function read(form: OtherForm, value: unknown, units: KnownUnits): number {
  if (!isName(value)) throw invalid(form.name, value, "text, such as 585.33 or BTC-USD");
  try {
    const number = form.read(value, scopeOf(form, units.scopes));
    if (number !== undefined) return number;
  } catch (error) {
    if (error instanceof UnitError) throw invalid(form.name, value, error.expected);
    if (error instanceof LockstepError) throw invalid(form.name, value, `a known ${form.unit?.name}`);
    throw error;
  }
  if (units.refusal !== undefined) throw units.refusal;
  const kinds = [...units.scopes.keys()].map(({ name }) => `${/^[aeiou]/.test(name) ? "an" : "a"} ${name}`);
  throw invalid(
    form.name,
    value,
    `the name of ${kinds.join(" or ")} beside it; without one, say ${form.field}`,
  );
}

/** Returns the scope of an object that may name a thing of its own. */
function narrowed(outer: Scope, id: unknown): Scope {
  const { list, thing } = outer;
  const isSame = id === undefined || (thing !== undefined && list.idOf(thing) === id);
  return isSame ? outer : { list, thing: list.withId(id as number) };
}

/** A form without a unit reads nothing of its scope. */
const scopeOf = ({ unit }: OtherForm, scopes: Scopes): Scope => (unit && scopes.get(unit)) ?? ({} as Scope);

function invalid(field: string, value: unknown, expected: string): Problem {
  const shown = typeof value === "string" ? value.slice(0, 60) : value;
  const detail = `${field} is ${JSON.stringify(shown)}; it takes ${expected}. Nothing was applied.`;
  return new Problem("OUT_OF_RANGE", detail, { field, value: shown, expected });
}
