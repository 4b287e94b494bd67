import type { JsonSchema } from "@lockstep/domain/contract/wire/json/json-schema";
import { exchangeProtocol, type Form } from "../orders/place-order.ts";

export interface OrderSchemas {
  readonly bodySchema: JsonSchema;
  readonly replySchema: JsonSchema;
}

const DECIMAL_NAMES: Readonly<Record<string, string>> = {
  marketId: "market",
  priceTicks: "price",
  quantityLots: "quantity",
};

/**
 * Makes the schemas with which a baseline validates the same order as the exchange, and writes the same reply. The
 * contract's own schemas have only the integers.
 */
export function orderSchemas(form: Form, reply: object): OrderSchemas {
  const bodySchema = exchangeProtocol.named("PlaceOrder")!.jsonSchema;
  const replySchema = exchangeProtocol.named("OrderPlaced")!.jsonSchema;
  if (form === "integers") return { bodySchema, replySchema };
  const required = (bodySchema["required"] as readonly string[]).map((name) => DECIMAL_NAMES[name] ?? name);
  return {
    bodySchema: { ...withStrings(bodySchema, Object.values(DECIMAL_NAMES)), required },
    replySchema: withStrings(replySchema, Object.keys(reply)),
  };
}

/** Adds the properties that the schema lacks, as strings. */
function withStrings(schema: JsonSchema, names: readonly string[]): JsonSchema {
  const strings = Object.fromEntries(names.map((name) => [name, { type: "string" } as const]));
  return { ...schema, properties: { ...strings, ...(schema["properties"] as object) } };
}
