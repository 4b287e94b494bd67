import type { Fields as FieldDefinitions } from "@lockstep/domain/contract/contract";
import type { MessageProtocol } from "@lockstep/domain/contract/protocol";
import { decimalSchema, type Fields, type JsonSchema } from "@lockstep/gateway/feed/feed";
import { readableFieldsOf } from "@lockstep/host/node/notation/readable-fields";
import type { UnitList } from "@lockstep/host/node/notation/unit";
import type { Market } from "../client/market.ts";
import { marketUnit } from "../markets/market-unit.ts";

/** A message of the contract as the feed shows it: in decimals only, and with a trader's names. */
export interface DecimalShape {
  readonly properties: Readonly<Record<string, JsonSchema>>;
  /** Members that may be absent. */
  readonly optional: readonly string[];
  write(body: Fields, market: Market): Record<string, unknown>;
  /** Writes the same members as JSON, each after a comma. An object with many of them costs several times as much. */
  text(body: Fields, market: Market): string;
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
      const { doc, kind, unit } = fields[field];
      const name =
        readable === undefined ? field : (NAMES[readable.name] ?? readable.name.replace(/Decimal$/, ""));
      // The contract has a price of 0 where there is none.
      const isPrice = unit === "ticks";
      const decimal = isPrice
        ? { ...decimalSchema(doc.replace(/\b0 /, "null ")), type: ["string", "null"] }
        : decimalSchema(doc);
      const convert = (value: unknown, market: Market): unknown => {
        if (readable === undefined || value === null) return value;
        return isPrice && value === 0
          ? null
          : readable.write(value as number, { thing: market, list: NO_LIST }, false);
      };
      // Decimals, ids and the names of values need no escapes.
      const isPlain = readable !== undefined || kind === "id" || kind === "enum";
      const schema = readable === undefined ? schemas[field] : decimal;
      return { field, name, label: `,"${name}":`, convert, isPlain, schema };
    });
  return {
    properties: Object.fromEntries(members.map(({ name, schema }) => [name, schema])),
    optional: members.filter(({ field }) => fields[field].optional === true).map(({ name }) => name),
    write(body, market) {
      const written: Record<string, unknown> = {};
      for (const { field, name, convert } of members) {
        if (body[field] !== undefined) written[name] = convert(body[field], market);
      }
      return written;
    },
    text(body, market) {
      let text = "";
      for (const { field, label, convert, isPlain } of members) {
        const given = body[field];
        if (given === undefined) continue;
        const value = convert(given, market);
        text += isPlain && typeof value === "string" ? `${label}"${value}"` : label + JSON.stringify(value);
      }
      return text;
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
