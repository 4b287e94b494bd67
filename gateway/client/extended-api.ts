import type { Api } from "./api.ts";

export interface TypedExtension {
  readonly types?: { readonly customFields: object; readonly api: Api };
}

/**
 * An API with the custom fields, commands and queries of extensions. Import the extensions as types, so that a client
 * loads no server code.
 *
 *     new LockstepClient<ExtendedApi<LockstepApi, [typeof strategyId, typeof dailyLimit]>>(…)
 */
export type ExtendedApi<Base extends Api, Extensions extends readonly TypedExtension[]> = WithCustomFields<
  Base,
  All<Extensions, "customFields">
> &
  All<Extensions, "api">;

type All<Extensions, Part extends "customFields" | "api"> = Extensions extends readonly [
  infer First extends TypedExtension,
  ...infer Rest,
]
  ? NonNullable<First["types"]>[Part] & All<Rest, Part>
  : unknown;

/** Gives every `customFields` within a type the declared values. The client's own package cannot import that of the hooks. */
type WithCustomFields<Type, Values> = Type extends object
  ? {
      [Name in keyof Type]: Name extends "customFields"
        ? Readonly<Record<string, string | number | boolean>> extends Type[Name]
          ? Values
          : Type[Name]
        : WithCustomFields<Type[Name], Values>;
    }
  : Type;
