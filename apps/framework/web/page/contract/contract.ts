import { type Signal, signal } from "@preact/signals";

/** Answer of `/v1/contract`. */
export interface Contract {
  readonly services: readonly { readonly name: string; readonly doc: string }[];
  readonly requests: readonly ContractRequest[];
  readonly channels: readonly ContractChannel[];
  /** Decimals of the amounts in each event, by the event's name, and `date` for moments. */
  readonly eventPlaces: Readonly<Record<string, Readonly<Record<string, number | "date">>>>;
}

export interface ContractRequest {
  readonly kind: "command" | "query";
  readonly service: string;
  readonly name: string;
  readonly doc: string;
  readonly schema: Schema;
  /** Member that asks for readable forms in the answer; undefined if the request has no such member. */
  readonly option?: string;
}

export interface ContractChannel {
  /** `accounts.balances`, for example. */
  readonly path: string;
  readonly doc: string;
  /** Field with the key of its streams; undefined for a channel with a single stream. */
  readonly key?: string;
  readonly isPrivate: boolean;
}

/** The part of JSON Schema that contracts use. */
export interface Schema {
  readonly type?: string | readonly string[];
  readonly description?: string;
  /** `decimal` for an amount, a price or a quantity. */
  readonly format?: string;
  /** Label of a field whose readable form has another name. */
  readonly title?: string;
  readonly enum?: readonly (string | null)[];
  readonly items?: Schema;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
}

export const contract: Signal<Contract | undefined> = signal();
export const selected: Signal<ContractRequest | undefined> = signal();

export const pathOf = ({ service, name }: ContractRequest): string => `${service}.${name}`;

export async function loadContract(): Promise<void> {
  const reply = await fetch("/v1/contract");
  contract.value = (await reply.json()) as Contract;
  selected.value = contract.value.requests[0];
}

/** Converts `placeOrder` or `place-order` into readable words. */
export function wordsOf(name: string): string {
  const words = name
    .replaceAll("-", " ")
    .replaceAll(/([A-Z])/g, " $1")
    .toLowerCase();
  return words.charAt(0).toUpperCase() + words.slice(1);
}
