import type { Fields as FieldDefinitions } from "@lockstep/domain/contract/contract";
import type { MessageProtocol } from "@lockstep/domain/contract/protocol";
import { decimalSchema, type Fields, type JsonSchema } from "@lockstep/gateway/feed/feed";
import { readableFieldsOf } from "@lockstep/host/node/notation/readable-fields";
import type { Scope, UnitList } from "@lockstep/host/node/notation/unit";
import type { Market } from "../client/market.ts";
import { marketUnit } from "../markets/market-unit.ts";

/** A message of the contract as the feed shows it: in decimals only, and with a trader's names. */
export interface DecimalShape {
  readonly properties: Readonly<Record<string, JsonSchema>>;
  /** Members that may be absent. */
  readonly optional: readonly string[];
  write(body: Fields, market: Market): Record<string, unknown>;
}

/** Names of the feed, by those of replies. */
const NAMES: Readonly<Record<string, string | undefined>> = {
  executed: "executedQuantity",
  remaining: "remainingQuantity",
  restingRemaining: "restingRemainingQuantity",
  cancelled: "cancelledQuantity",
  visible: "visibleQuantity",
  offerPrice: "askPrice",
  offerQuantity: "askQuantity",
  quoteAmountDecimal: "quoteAmount",
  feeAmountDecimal: "fee",
  rebateAmountDecimal: "rebate",
  boughtAmountDecimal: "boughtAmount",
};

/**
 * Derives a shape from the contract, so that a new field of an event appears in the feed and its documentation by itself.
 *
 * @param omitted fields that the shape leaves out, beside the market's id
 * @param group name of the message's group, for the shape of its rows
 */
export function decimalShape(
  message: MessageProtocol,
  omitted: readonly string[] = [],
  group?: string,
): DecimalShape {
  const { fields, schemas } = partOf(message, group);
  const readableFields = readableFieldsOf(fields, [marketUnit]).filter(({ unit }) => unit !== undefined);
  const members = Object.keys(fields)
    .filter((field) => field !== "marketId" && !omitted.includes(field))
    .map((field) => {
      const readable = readableFields.find((each) => each.field === field);
      const { doc, unit } = fields[field];
      const name =
        readable === undefined ? field : (NAMES[readable.name] ?? readable.name.replace(/Decimal$/, ""));
      // The contract has a price of 0 where there is none.
      const isPrice = unit === "ticks";
      const decimal = isPrice
        ? { ...decimalSchema(doc.replace(/\b0 /, "null ")), type: ["string", "null"] }
        : decimalSchema(doc);
      return { field, name, readable, isPrice, schema: readable === undefined ? schemas[field] : decimal };
    });
  return {
    properties: Object.fromEntries(members.map(({ name, schema }) => [name, schema])),
    optional: members.filter(({ field }) => fields[field].optional === true).map(({ name }) => name),
    write(body, market) {
      const scope: Scope = { thing: market, list: NO_LIST };
      const written: Record<string, unknown> = {};
      for (const { field, name, readable, isPrice } of members) {
        const value = body[field];
        if (value === undefined) continue;
        if (readable === undefined || value === null) written[name] = value;
        else written[name] = isPrice && value === 0 ? null : readable.write(value as number, scope, false);
      }
      return written;
    },
  };
}

/** Only the conversion of a market's id reads the list. */
const NO_LIST = {} as UnitList<Market>;

function partOf(
  { definition, jsonSchema }: MessageProtocol,
  group: string | undefined,
): { readonly fields: FieldDefinitions; readonly schemas: Readonly<Record<string, JsonSchema>> } {
  const propertiesOf = (schema: unknown): Record<string, JsonSchema> =>
    (schema as JsonSchema)["properties"] as never;
  const field = group === undefined ? undefined : definition.fields[group];
  if (field?.kind !== "group") return { fields: definition.fields, schemas: propertiesOf(jsonSchema) };
  return { fields: field.fields, schemas: propertiesOf(propertiesOf(jsonSchema)[group!]["items"]) };
}
