import { bool, u32, u53, utf8 } from "../../fields.ts";
import type { AnyTable } from "./any-declaration.ts";
import { table } from "./declaration.ts";
import type { Rows } from "./rows.ts";

export const WAITING_HANDLERS = "waitingForMigrations";

export const waitingHandlers: AnyTable = table(
  u53("place in the queue"),
  {
    name: utf8(400, "the hook or outcome"),
    fields: utf8(16_777_216, "JSON of its first argument"),
    principalId: u32("its caller"),
    roles: u32("the caller's roles"),
    isBlocked: bool("true if it needs a row that has failed"),
  },
  { byBlocked: ["isBlocked"] },
);

/** Call of a hook or of an outcome's handler. */
export interface WaitingCall {
  /** Place in the queue; undefined if it has not waited yet. */
  readonly place?: number;
  readonly name: string;
  readonly fields: object;
  readonly principalId: number;
  readonly roles: number;
}

/** Queue of the calls that wait for a migration, and that nobody would repeat. It is a table of the state. */
export class WaitingHandlers {
  private readonly rows: Rows;

  /** @param tables those of the service, or the `state` of a handler */
  constructor(tables: object) {
    this.rows = (tables as Record<string, Rows>)[WAITING_HANDLERS]!;
  }

  get size(): number {
    return this.rows.size;
  }

  /** Place of the oldest call that is not blocked. */
  get next(): number | undefined {
    if (this.rows.size === 0) return undefined;
    return this.rows.findKeys("byBlocked", { isBlocked: false }, { limit: 1 })[0] as number | undefined;
  }

  at(place: number): WaitingCall {
    const { name, fields, principalId, roles } = this.rows.peek(place) as Omit<WaitingCall, "fields"> & {
      readonly fields: string;
    };
    return { place, name, fields: fieldsOf(fields), principalId, roles };
  }

  add({ place, name, fields, principalId, roles }: WaitingCall, isBlocked: boolean): void {
    const [last = 0] = this.rows.rangeKeys({}, { limit: 1, reverse: true }) as number[];
    this.rows.set(place ?? last + 1, { name, fields: textOf(fields), principalId, roles, isBlocked });
  }

  delete(place: number): void {
    this.rows.delete(place);
  }

  unblock(): void {
    for (const [, row] of this.rows.find("byBlocked", { isBlocked: true })) row["isBlocked"] = false;
  }
}

/** Copies the first argument of a handler, which may change it and then be called again. */
export function copyOfFields<Value>(value: Value): Value {
  if (typeof value !== "object" || value === null) return value;
  if (value instanceof Uint8Array) return new Uint8Array(value) as Value;
  if (Array.isArray(value)) return value.map(copyOfFields) as Value;
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, copyOfFields(each)])) as Value;
}

/** No field has a name in brackets. */
function textOf(fields: object): string {
  return JSON.stringify(copyOfFields(fields), (_, value: unknown) => {
    if (typeof value === "bigint") return { "(bigint)": `${value}` };
    return value instanceof Uint8Array ? { "(bytes)": [...value] } : value;
  });
}

function fieldsOf(text: string): object {
  return JSON.parse(text, (_, value: { "(bigint)"?: string; "(bytes)"?: number[] } | null) => {
    if (value?.["(bigint)"] !== undefined) return BigInt(value["(bigint)"]);
    return value?.["(bytes)"] === undefined ? value : new Uint8Array(value["(bytes)"]);
  }) as object;
}
