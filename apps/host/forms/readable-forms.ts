import { type exchangeHistory, LockstepError, Market, UnitError } from "@lockstep/trading/client";
import type { FieldDefinition } from "@lockstep/domain/contract/contract";
import type { RequestEntry } from "@lockstep/gateway/catalog";
import type { Caller } from "@lockstep/gateway/cluster-port";
import type { FieldForm, FieldForms, Fields, Translation } from "@lockstep/gateway/http/field-forms";
import type { GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import { kebab } from "@lockstep/domain/contract/schema/names";
import { Problem, RejectedError } from "@lockstep/gateway/problem";
import { keepDecimals, writtenDecimal } from "@lockstep/domain/contract/json/parse-json";
import { withoutTrailingZeros } from "@lockstep/domain/contract/values/text";
import {
  areOtherForms,
  type FormTree,
  formTreeOf,
  isEmpty,
  type OtherForm,
  otherFormsOf,
  type UnitName,
  type Units,
} from "./other-forms.ts";
import { NamedThings } from "./named-things.ts";
import { ReferenceData } from "./reference-data.ts";

/** Request member that asks for decimal forms in the answer, for requests without such a form themselves. */
const WISH = "decimals";

/** @returns undefined if no contract has a field with another form */
export function readableForms(cluster: GatewayCluster): FieldForms | undefined {
  const { unitNames } = new ReferenceData(cluster);
  const hasForms = cluster.catalog.requests.some(({ fields, replies }) =>
    [fields, ...replies.map(({ definition }) => definition.fields)].some(
      (each) => !isEmpty(formTreeOf(each, unitNames)),
    ),
  );
  return hasForms ? new ReadableForms(cluster) : undefined;
}

/**
 * Accepts and returns dates, amounts, prices and quantities as people write them, and names of markets and assets,
 * beside the contract's microseconds, minor units, ticks, lots and ids. The names and units in any contract are enough.
 */
class ReadableForms implements FieldForms {
  readonly #data: ReferenceData;
  readonly #things: NamedThings;
  readonly #ofEntries = new Map<RequestEntry, FormTree>();

  constructor(cluster: GatewayCluster) {
    this.#data = new ReferenceData(cluster);
    this.#things = new NamedThings(cluster, this.#data.unitNames);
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
    const { unitNames } = this.#data;
    const isByAmount = "quantityLots" in entry.fields && fields["quoteAmountDecimal"] !== undefined;
    return {
      fields: isByAmount ? { ...NO_QUANTITY, ...translated } : translated,
      answer(reply, isTable = false) {
        const message = entry.replies.find(({ name }) => kebab(name) === reply["reply"]) ?? entry.replies[0]!;
        return write(message.definition.fields, reply, { ...units, isTable }, unitNames);
      },
    };
  }

  describe(fields: Readonly<Record<string, FieldDefinition>>, of: "request" | "reply"): FieldForm[] {
    const forms = otherFormsOf(fields, this.#data.unitNames).map(({ field, name, example }) => {
      const description = `${fields[field]!.doc}, such as ${example}`;
      return { field, name, schema: { type: "string", description } };
    });
    return of === "reply" || WISH in fields
      ? forms
      : [...forms, { field: undefined, name: WISH, schema: WISH_SCHEMA }];
  }

  /** Reads the fields of a request, or of an entry in one of its lists, which may name its own market or asset. */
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
      tree = formTreeOf(entry.fields, this.#data.unitNames);
      this.#ofEntries.set(entry, tree);
    }
    return tree;
  }

  /** Finds market and asset of a request: named by the request itself, or by a thing that it names. */
  async #unitsOf(entry: RequestEntry, fields: Fields, caller: Caller): Promise<KnownUnits> {
    const { ids, refusal } = await this.#unitIdsOf(entry, fields, caller);
    const nameOf = (unit: "market" | "asset"): string | number | undefined => {
      const name = this.#data.unitNames.includes(unit) ? (ids[unit] ?? idOf(ids[`${unit}Id`])) : undefined;
      return isName(name) ? name : undefined;
    };
    const [market, asset] = [nameOf("market"), nameOf("asset")];
    const named = {
      market: market === undefined ? undefined : await this.#data.market(market),
      asset: asset === undefined ? undefined : await this.#data.asset(asset),
    };
    const markets = await this.#data.markets(); // Last: the list then has the names.
    const [only, second] = markets.assets;
    return { ...named, asset: named.asset ?? (second === undefined ? only : undefined), markets, refusal };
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
    return this.#data.unitNames.some((name) => name in fields || `${name}Id` in fields);
  }
}

interface KnownUnits extends Units {
  /** Refusal of the query for a thing that the request names; the service itself may accept the request. */
  readonly refusal?: RejectedError | undefined;
}

/** Quantity of an order by amount, for which the contract requires the field. */
const NO_QUANTITY: Fields = { quantityLots: 0 };

const WISH_SCHEMA = {
  type: "boolean",
  description: "true: the answer has symbols, decimals and dates beside its numbers",
};

/** True if the contract has a field `decimals` of its own, as that of an asset does. */
const hasOwnWish = ({ fields }: RequestEntry): boolean => WISH in fields;

/** Parameters of a URL are texts. */
const idOf = (value: unknown): number | undefined => (value === undefined ? undefined : Number(value));

const isName = (value: unknown): value is string | number =>
  typeof value === "string" || typeof value === "number";

/** @throws Problem. Otherwise a price would be refused because its market has a misspelt name */
function refuseUnknown({ fields }: RequestEntry, forms: ReadonlyMap<string, OtherForm>, given: Fields): void {
  const field = Object.keys(given).find((name) => !Object.hasOwn(fields, name) && !forms.has(name));
  if (field === undefined) return;
  const expected = [...forms.keys(), ...Object.keys(fields)].join(", ");
  const detail = `There is no field ${field.slice(0, 60)} here, but ${expected}. Nothing was applied.`;
  throw new Problem("UNKNOWN_FIELD", detail, { field: field.slice(0, 60), expected });
}

/** @throws Problem with the expected value */
function read(form: OtherForm, value: unknown, units: KnownUnits): number {
  if (!isName(value)) throw invalid(form.name, value, "text, such as 585.33 or BTC-USD");
  try {
    const number = form.read(value, units);
    if (number !== undefined) return number;
  } catch (error) {
    if (error instanceof UnitError) throw invalid(form.name, value, error.expected);
    if (error instanceof LockstepError) throw invalid(form.name, value, "a known market or asset");
    throw error;
  }
  if (units.refusal !== undefined) throw units.refusal;
  throw invalid(
    form.name,
    value,
    `the name of a market or an asset beside it; without one, say ${form.field}`,
  );
}

/** Adds the other forms, each after the field that it belongs to. */
function write(
  definitions: Readonly<Record<string, FieldDefinition>>,
  object: Fields,
  outer: Units,
  unitNames: readonly UnitName[],
): Fields {
  const { markets } = outer;
  const { marketId, assetId } = object;
  const units = {
    ...outer,
    market:
      marketId === undefined || marketId === outer.market?.marketId
        ? outer.market
        : markets.all.find((market) => market.marketId === marketId),
    asset: assetId === undefined ? outer.asset : markets.assets.find((asset) => asset.assetId === assetId),
  };
  const forms = new Map(otherFormsOf(definitions, unitNames).map((form) => [form.field, form]));
  const traded = units.market && tradedTerms(object, units.market);
  const members = Object.entries(object).flatMap(([name, value]): [string, unknown][] => {
    const definition = definitions[name];
    if (definition?.kind === "group") {
      return [[name, (value as Fields[]).map((entry) => write(definition.fields, entry, units, unitNames))]];
    }
    const form = forms.get(name);
    const text = traded?.[name] ?? form?.write(value as number, units);
    return text === undefined ? [[name, value]] : [[name, value], [form!.name, text]]; // prettier-ignore
  });
  return Object.fromEntries(members) as Fields;
}

/** Writes the exact price and quantity of a trade from before a change of its market's units. */
function tradedTerms(
  trade: Partial<exchangeHistory.TradeList["trades"][number]>,
  { terms, base, quote }: Market,
): Readonly<Record<string, string | undefined>> | undefined {
  const { tradedTickSize: tickSize, tradedLotSize: lotSize, tradedTickCount, tradedLotCount } = trade;
  if (tickSize === undefined || lotSize === undefined) return undefined;
  const then = new Market({ ...terms, tickSize, lotSize }, base, quote);
  return { priceTicks: then.price(tradedTickCount!), quantityLots: then.quantity(tradedLotCount!) };
}

function invalid(field: string, value: unknown, expected: string): Problem {
  const shown = typeof value === "string" ? value.slice(0, 60) : value;
  const detail = `${field} is ${JSON.stringify(shown)}; it takes ${expected}. Nothing was applied.`;
  return new Problem("OUT_OF_RANGE", detail, { field, value: shown, expected });
}
