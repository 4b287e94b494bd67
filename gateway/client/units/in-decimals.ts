import type { Api, RequestTypes } from "../api.ts";
import type { LockstepClient } from "../client.ts";
import type { HttpClient } from "../requests/http-client.ts";
import type { Requester } from "../requests/requester.ts";

/**
 * Returns the client with types for symbols, asset codes and decimals: `{market: "BTC-USD", price: "64500.00",
 * quantity: "0.25"}` in place of `{marketId: 2, priceTicks: 64500, quantityLots: 25}`. Replies have both forms.
 */
export function inDecimals<A extends Api>(
  client: LockstepClient<A> | HttpClient<A>,
): Requester<InDecimals<A>> {
  const numeric = client as unknown as Requester<Api>;
  return {
    command: (path, fields, options) =>
      numeric.command(path, { ...fields, decimals: true }, options) as never,
    query: (path, fields, options) => numeric.query(path, { ...fields, decimals: true }, options) as never,
  };
}

export interface InDecimals<A extends Api> extends Api {
  readonly commands: { readonly [Path in keyof A["commands"]]: RequestInDecimals<A["commands"][Path]> };
  readonly queries: { readonly [Path in keyof A["queries"]]: RequestInDecimals<A["queries"][Path]> };
}

interface RequestInDecimals<Types extends RequestTypes> {
  readonly fields: Types["fields"] | FieldsInDecimals<Types["fields"]>;
  readonly reply: WithDecimals<Types["reply"]>;
}

/** Decimal counterpart of a contract's field: `price` for `priceTicks`. */
type OtherName<Name> = Name extends "marketId"
  ? "market"
  : Name extends `${infer Rest}Ticks` | `${infer Rest}Lots`
    ? Rest
    : Name extends `${infer Rest}ssetId`
      ? `${Rest}sset`
      : Name extends `${string}Amount` | "amount" | "free" | "held"
        ? `${Name}Decimal`
        : never;

type FieldsInDecimals<Fields> = {
  [Name in keyof Fields as [OtherName<Name>] extends [never] ? Name : OtherName<Name>]: [
    OtherName<Name>,
  ] extends [never]
    ? Fields[Name]
    : string | number;
};

type WithDecimals<Reply> = Reply extends readonly (infer Entry)[]
  ? readonly WithDecimals<Entry>[]
  : Reply extends object
    ? { [Name in keyof Reply]: WithDecimals<Reply[Name]> } & {
        [Name in keyof Reply as OtherName<Name>]: string;
      }
    : Reply;
