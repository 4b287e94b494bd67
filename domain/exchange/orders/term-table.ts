import type { Field, NamedField } from "../../contract/contract.ts";
import { type Optional, optional, type Since, since } from "../../contract/fields.ts";
import type { exchangeEnums } from "../messages/exchange-enums.ts";
import type { exchangeRejections } from "../messages/exchange-rejections.ts";

type Enums = typeof exchangeEnums;
export type EnumValue<Name extends keyof Enums> = Enums[Name]["values"][keyof Enums[Name]["values"]];

/** An order as it would be after a placement, a replacement or an amendment. */
export interface CheckedOrder {
  readonly side: EnumValue<"Side">;
  readonly type: EnumValue<"OrderType">;
  readonly timeInForce: EnumValue<"TimeInForce">;
  readonly postOnly: boolean;
  /** 0 for a market order. */
  readonly priceTicks: number;
  /** Total quantity, including executed lots; computed for an order by amount. */
  readonly quantityLots: number;
}

export interface TermDefinition {
  /** Version of the exchange that adds the term. The contract's version follows the highest one. */
  readonly since: number;
  /** Optional field by which clients set and see the term. A number that is 0, and false, count as absent. */
  readonly field?: Field<"u8" | "u16" | "u32" | "u53" | "id" | "bool"> | NamedField<"enum", keyof Enums>;
  /** In place of `field`: the type of a value that only the exchange sets and sees. */
  readonly internal?: "number" | "bool" | "order";
  /** Name in snapshots, if it is not the term's own. */
  readonly storedAs?: string;
  /** Runs whenever an order with the term is placed, replaced or amended. @returns true, or a rejection */
  readonly check?: (value: number, order: CheckedOrder) => true | keyof typeof exchangeRejections;
}

export interface Term {
  readonly name: string;
  readonly since: number;
  readonly field: TermDefinition["field"];
  readonly check: TermDefinition["check"];
  readonly storedAs: string;
  readonly kind: "number" | "bool" | "enum" | "order";
  /**
   * False for the first terms, which have one word each, and fixed places in messages and in the retry hash. An
   * added term is a float, and follows the other fields of each message.
   */
  readonly isAdded: boolean;
  /** Index in the words of an order's terms. */
  readonly word: number;
}

type FixedVersion = 2 | 3;
type FieldsOf<Table, Version> = {
  readonly [
    Name in keyof Table as Table[Name] extends { since: Version; field: object } ? Name : never
  ]: Table[Name] extends { field: infer Given } ? Since<Optional<Given>> : never;
};

/** Derives the layout and the message fields of the terms in order-terms.ts. */
export class TermTable<const Table extends Readonly<Record<string, TermDefinition>>> {
  readonly all: readonly Term[];
  /** Terms that clients set. */
  readonly requested: readonly Term[];
  /** Those of them that came after version 3. */
  readonly added: readonly Term[];
  /** Words for one order: an even number, so that floats are aligned. Word 0 belongs to the storage. */
  readonly words: number;
  /** Version that has all terms. */
  readonly version: number;

  constructor(readonly definitions: Table) {
    let end = 1;
    this.all = Object.entries(definitions).map(([name, definition]) => {
      const isAdded = definition.since > 3;
      const word = isAdded ? end + (end % 2) : end;
      end = word + (isAdded ? 2 : 1);
      const { check, field, storedAs = name } = definition;
      return {
        name,
        since: definition.since,
        field,
        check,
        storedAs,
        kind: kindOf(definition),
        isAdded,
        word,
      };
    });
    this.requested = this.all.filter(({ field }) => field !== undefined);
    this.added = this.requested.filter(({ isAdded }) => isAdded);
    this.words = end + (end % 2);
    this.version = Math.max(...this.all.map((term) => term.since));
  }

  named(name: keyof Table): Term {
    return this.all.find((term) => term.name === name)!;
  }

  fieldsOf<Version extends FixedVersion>(version: Version): FieldsOf<Table, Version> {
    return messageFields(this.requested.filter((term) => term.since === version));
  }

  addedFields(): Omit<FieldsOf<Table, number>, keyof FieldsOf<Table, FixedVersion>> {
    return messageFields(this.added);
  }
}

function kindOf({ field, internal = "number" }: TermDefinition): Term["kind"] {
  return field?.kind === "enum" || field?.kind === "bool" ? field.kind : internal;
}

function messageFields<Fields>(terms: readonly Term[]): Fields {
  return Object.fromEntries(
    terms.map((term) => [term.name, since(term.since, optional(term.field!))]),
  ) as Fields;
}
