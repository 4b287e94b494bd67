import type { FieldDefinition } from "@lockstep/domain/contract/contract";
import { ContractError } from "@lockstep/domain/contract/errors/contract-error";
import type { FastifyPluginAsync } from "fastify";
import type { RequestEntry } from "../catalog.ts";
import type { Caller, QueryOptions } from "../cluster-port.ts";
import { sendError } from "./problem-answers.ts";
import type { Awaitable } from "../requests/awaitable.ts";
import type { Wording } from "../requests/rejection-texts.ts";
import { sharedPlugin } from "../shared-plugin.ts";
import type { LookedUp } from "../websocket/request-queue.ts";

export type Fields = Readonly<Record<string, unknown>>;
export type Consistency = QueryOptions["consistency"];

/**
 * Other forms of an application's fields, which are easier to read and write: `price: "64500.00"` for `priceTicks: 64500`.
 * The gateway does not examine requests without such a field. The host implements this in `node/notation`.
 */
export interface FieldForms {
  /** Write the terms of rejections in these forms. */
  readonly wordings?: readonly Wording[];
  /** Returns true if a request has such a field, or asks for them. Called for every request. */
  areIn(entry: RequestEntry, fields: Fields): boolean;
  /** @throws Problem, or RejectedError, when a field has no meaning */
  translate(entry: RequestEntry, fields: Fields, caller: Caller): Promise<Translation>;
  /** Takes the place of `translate`, without a promise when the symbols are cached. */
  read?(
    entry: RequestEntry,
    fields: Fields,
    caller: Caller,
    consistency: Consistency,
  ): Awaitable<Translation>;
  /** Returns the function that finds a channel's key by a name, if the key's field has names: `marketId` does. */
  keyReader?(field: string): ((name: string) => Promise<NamedKey>) | undefined;
  /** Returns JSON Schemas that replace those of the contract, for the fields of a message or group that take more values. */
  widen?(
    entry: RequestEntry,
    fields: Readonly<Record<string, FieldDefinition>>,
  ): Readonly<Record<string, object>>;
  /** Describes the other forms of the fields of a message or group, for the documentation and for tables. */
  describe(fields: Readonly<Record<string, FieldDefinition>>, of: "request" | "reply"): readonly FieldForm[];
}

/** Other form of a field, or an option that requests have with it. */
export interface FieldForm {
  /** Name of the contract's field; `undefined` for an option. */
  readonly field: string | undefined;
  readonly name: string;
  /** JSON Schema. */
  readonly schema: Readonly<Record<string, unknown>>;
}

/** Returns true if fields are given in other forms. A body that is no object has no fields: the contract refuses it. */
export function hasOtherForms(
  forms: FieldForms | undefined,
  entry: RequestEntry,
  given: unknown,
): given is Fields {
  return typeof given === "object" && given !== null && forms?.areIn(entry, given as Fields) === true;
}

/** Reads a request that `hasOtherForms`. @param consistency a query's option, not checked yet */
export function readForms(
  forms: FieldForms,
  entry: RequestEntry,
  given: Fields,
  caller: Caller,
  consistency: unknown,
): Awaitable<Translation> {
  const checked = consistency === "local" ? consistency : "linearizable";
  return forms.read?.(entry, given, caller, checked) ?? forms.translate(entry, given, caller);
}

export interface NamedKey extends LookedUp {
  /** Key as events have it. */
  readonly key: string;
  /** Event that adds a market, or whatever else the key names, in a channel without a key. */
  readonly addedBy?: { readonly channel: string; readonly event: string } | undefined;
}

export interface Translation extends LookedUp {
  /** Fields of the contract. */
  readonly fields: Fields;
  /** True if the reply gets no further members. */
  readonly isPlain?: boolean;
  /** Returns the request as its client wrote it, if a retry may be translated into other fields. It counts for an idempotency key. */
  readonly content?: (() => Uint8Array) | undefined;
  /**
   * Adds the other forms to the reply's fields; in a table, dates have a form that spreadsheets recognise.
   *
   * @param reply has its name as the member `reply` if the request has several
   */
  answer(reply: Fields, isTable?: boolean): Fields;
}

declare module "fastify" {
  interface FastifyInstance {
    /** `undefined` when the application has none. */
    fieldForms?: FieldForms;
  }
  interface FastifyRequest {
    /** Translation of a request that came in other forms than the contract's. */
    translation: Translation | undefined;
  }
}

/** Gives the other forms to the HTTP routes of the contract, and names them in their errors. */
export const fieldFormsPlugin: FastifyPluginAsync<{ readonly forms: FieldForms }> = sharedPlugin(
  async (app, { forms }) => {
    const entries = new Map(app.cluster.catalog.requests.map((entry) => [entry.url, entry]));
    app.decorate("fieldForms", forms);
    app.cluster.rejectionTexts.wordings = forms.wordings ?? [];
    app.decorateRequest("translation", undefined);
    app.addHook("onRoute", (route) => {
      const entry = entries.get(route.url);
      if (entry === undefined) return;
      route.errorHandler = (error, request, reply) => {
        // A translated value that is out of range may have come in the other form already.
        const isOfField =
          error instanceof ContractError &&
          !(request.translation && Number.isInteger(error.value) && error.code === "OUT_OF_RANGE");
        const told = isOfField ? withNames(error, formsBeside(forms, entry.fields, error.field)) : error;
        sendError(told, reply, app.log);
      };
    });
  },
);

/** Describes the other forms in the object that has a field. @param path such as `PlaceOrders.orders[2].priceTicks` */
function formsBeside(
  forms: FieldForms,
  fields: Readonly<Record<string, FieldDefinition>>,
  path: string,
  of: "request" | "reply" = "request",
): readonly FieldForm[] {
  const [, member = "", ...deeper] = path.split(".");
  const outer = deeper.length === 0 ? undefined : fields[member.split("[", 1)[0]!];
  if (outer === undefined) return forms.describe(fields, of);
  // Entries of a list have the forms of a reply: they take no options.
  return outer.kind === "group"
    ? formsBeside(forms, outer.fields, [member, ...deeper].join("."), "reply")
    : [];
}

/** Names the other forms in an error of the contract: `BTC-USD` is no `marketId`, but a `market`. */
function withNames(
  { code, field, value, expected }: ContractError,
  others: readonly FieldForm[],
): ContractError {
  if (code === "UNKNOWN_FIELD") {
    const names = others.map(({ name }) => name);
    return new ContractError(code, field, value, [expected, ...names].join(", "));
  }
  const other = others.find((each) => field.endsWith(`.${each.field}`));
  const told = other === undefined ? expected : `${expected}, or give ${other.name} instead`;
  return new ContractError(code, field, value, told);
}
