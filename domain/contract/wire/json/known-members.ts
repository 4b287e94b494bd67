import type { Contract, ContractDefinition } from "../../contract.ts";

/**
 * Refuses a misspelt member of a contract, such as `whenGon` or `privat`, at compile time. The compiler
 * accepts unknown members of an inferred type, and the contract would silently lack the optional member.
 */
export type KnownMembers<Definition> = {
  readonly [Part in keyof Definition]: Part extends keyof ContractDefinition
    ? Entries<Definition[Part], EntryOf<NonNullable<ContractDefinition[Part]>>>
    : Part extends keyof Contract // Contracts that are made from another one have these members.
      ? unknown
      : never;
};

/**
 * Entry of a part: a command of the commands, a call of the calls. `never` for a part that is a plain value.
 */
type EntryOf<Part> = Part extends readonly (infer Entry)[]
  ? Entry
  : Part extends Readonly<Record<string, infer Entry>>
    ? Entry
    : never;

type Entries<Part, Entry> = [Entry] extends [never]
  ? unknown
  : { readonly [Name in keyof Part]: Members<Part[Name], Entry> };
type Members<Given, Entry> = {
  readonly [Member in keyof Given]: Member extends keyof Entry ? unknown : never;
};
