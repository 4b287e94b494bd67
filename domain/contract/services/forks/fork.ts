/*
 * A fork that took the product's next version, message id or rejection code would share it with the next release. Git merges
 * the two without a conflict, and the release's rule then applies to the fork's past.
 *
 * So a fork's changes are a service of their own, with its own schema id and its own version. The product's contract keeps the
 * release's bytes: the fork's fields travel by name in `customFields`, and its rejections have codes that no release uses.
 */
import type { Context } from "../../context.ts";
import {
  builtInRejections,
  type Contract,
  type ContractDefinition,
  type RejectionDefinition,
  type TypedContract,
} from "../../contract.ts";
import type { EncodersOf, MessagesOf } from "../../contract-types.ts";
import { completeContract, messagesOf } from "../../define-contract.ts";
import { ContractError } from "../../errors/contract-error.ts";
import { type Protocol, protocol } from "../../protocol.ts";
import { Rejection } from "../../rejection.ts";
import { customValuesOf } from "../../values/custom-values.ts";
import { serviceName } from "../../wire/schema/names.ts";
import { reservedNames } from "../../wire/schema/reserved-names.ts";
import { ContractMessages } from "../binding/contract-messages.ts";
import { customFieldsOf } from "../extensions/custom-field-rules.ts";
import type { ActiveField } from "../extensions/custom-fields.ts";
import type { CustomFieldDefinitions, CustomValuesOf } from "../extensions/extension-declaration.ts";
import { codeInProduct, forkSchemaIdOf } from "../extensions/extension-numbers.ts";

/** Code of the rejection of a wrong value in one of the fork's fields. Its own rejections have 10 to 98. */
const BAD_FIELD = 99;

/** A contract as for `defineContract`, whose `since` and `version` count the fork's versions. */
export interface ForkDefinition extends Omit<ContractDefinition, "schemaId" | "firstVersion" | "partOf"> {
  /** 0 while the fork changes nothing. The service then does not exist. */
  readonly version: number;
  /** Changes of the product's behaviour, each with the version that switches it on. */
  readonly rules?: Readonly<Record<string, number>>;
  /** Optional members of `customFields` in orders or holds, each with `since`. Add new ones at the end. */
  readonly customFields?: CustomFieldDefinitions;
  /** Only for a fork that is older than this counter: the versions of the product that it has used for its own changes. */
  readonly takenVersions?: readonly number[];
}

type Part<Definition, Name extends string> = Definition extends Record<Name, infer Given> ? Given : {};

/** Runs `act` on the product's state, in the product's context: with its version, its events and its timers. */
export type InProduct<State> = <Result>(
  context: Context,
  act: (state: State, context: Context) => Result,
) => Result;

/** Defines what a fork has added to a product. @throws ContractError */
export function defineFork<const Definition extends ForkDefinition>(
  product: Contract,
  definition: Definition,
): Fork<Definition> {
  return new Fork(product, definition);
}

/** A fork without its types. */
export interface AnyFork {
  readonly product: Contract;
  /** Also has the product's rejections, which its handlers may pass on. They are no part of its shape. */
  readonly contract: Contract;
  /** The same with the fork's own rejections alone, as it declares them. */
  readonly declared: Contract;
  readonly messages: ContractMessages;
  readonly customFields: readonly (ActiveField & { readonly since: number })[];
  readonly takenVersions: readonly number[];
  protocol(): Protocol;
}

export class Fork<Definition extends ForkDefinition> {
  readonly contract: TypedContract<Definition>;
  readonly declared: Contract;
  readonly messages: ContractMessages;
  readonly encoders: EncodersOf<TypedContract<Definition>>;
  readonly customFields: AnyFork["customFields"];
  readonly takenVersions: readonly number[];
  private readonly rules: Readonly<Record<string, number>>;

  constructor(
    readonly product: Contract,
    { rules = {}, customFields = {}, takenVersions = [], ...definition }: ForkDefinition,
  ) {
    const schemaId = forkSchemaIdOf(product);
    const badField = { code: BAD_FIELD, doc: `A custom field of ${definition.name} has a wrong value.` };
    const rejections = { ...definition.rejections, [`${serviceName(definition)}BadField`]: badField };
    this.declared = completeContract({ ...definition, schemaId, rejections }, reservedNames);
    const isUsed = messagesOf(this.declared).length + Object.keys(definition.rejections ?? {}).length > 0;
    if (isUsed && definition.version === 0) {
      throw new ContractError("BAD_CONTRACT", "version", 0, "1 for the fork's first changes");
    }
    this.rules = rules;
    this.takenVersions = takenVersions;
    for (const [name, since] of Object.entries(rules)) checkSince(`rules.${name}`, since, definition);
    const optional = Object.entries(customFields).map(([name, field]) => {
      checkSince(`customFields.${name}`, field.since, definition);
      if (field.absent === undefined) return [name, { ...field, optional: true }] as const;
      throw new ContractError("BAD_CONTRACT", `customFields.${name}`, field.absent, "no default value");
    });
    this.customFields = customFieldsOf(Object.fromEntries(optional), this.declared.enums).map((field) => ({
      ...field,
      since: customFields[field.name]!.since!,
      code: codeInProduct(schemaId, BAD_FIELD),
    }));
    // With these two in the shape, a node refuses a rule or a field that joins a version which has been active.
    const versioned = {
      rules: mapValues(rules, (since) => ({ since })),
      customFields: { fields: customFields },
    };
    this.contract = {
      ...this.declared,
      ...versioned,
      rejections: {
        ...mapValues(product.rejections, (each): RejectionDefinition => ({
          ...each,
          extension: product.name,
        })),
        ...mapValues(rejections, (each) => ({ ...each, code: codeInProduct(schemaId, each.code) })),
        ...builtInRejections,
      },
    } as Contract as TypedContract<Definition>;
    this.messages = new ContractMessages<Contract>(this.contract);
    this.encoders = this.messages.encoders() as unknown as typeof this.encoders;
  }

  /** Makes its protocol, for an application or for `testKit`. */
  protocol(): Protocol<MessagesOf<TypedContract<Definition>>> {
    return protocol(this.contract, this.messages.codecs()) as Protocol<never>;
  }

  /** True if the log has switched a rule on, at the position of the context. */
  has(rule: keyof Part<Definition, "rules"> & string, { local }: Pick<Context, "local">): boolean {
    return (local?.versionOf(this.contract.schemaId) ?? 0) >= this.rules[rule]!;
  }

  /** Reads its fields of an order, a request or a hold. No request has a field before its version is active. */
  fieldsOf({
    customFields,
  }: {
    readonly customFields: string;
  }): CustomValuesOf<Part<Definition, "customFields">, Part<Definition, "enums">> {
    const values = customValuesOf(customFields);
    if (!customFields.includes('""')) return values as never;
    // In a request, as a form sends it, an empty text stands for no value.
    return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== "")) as never;
  }

  /** Makes one of its rejections, for a check of the product or a handler of its own. */
  rejection(name: keyof Part<Definition, "rejections"> & string, value?: number): Rejection {
    return new Rejection(this.contract.rejections[name]!.code, value);
  }

  /** Runs `act` in the fork's context, so that a rule of the product can publish the fork's events and set its timers. */
  run(context: Context, act: (context: Context) => void): void {
    context.asService!(this.contract.schemaId, act);
  }

  /**
   * Makes the only way from the fork's handlers to the product's state. In the fork's context, the product's rules would take
   * the fork's version for their own.
   */
  entrance<State>(state: State): InProduct<State> {
    return (context, act) => {
      let result!: ReturnType<typeof act>;
      context.asService!(this.product.schemaId, (inner) => void (result = act(state, inner)));
      return result;
    };
  }
}

function checkSince(
  at: string,
  since: number | undefined,
  { version }: Pick<ForkDefinition, "version">,
): void {
  if (since !== undefined && Number.isInteger(since) && since >= 1 && since <= version) return;
  throw new ContractError("BAD_CONTRACT", at, since, `a version from 1 to the fork's, which is ${version}`);
}

function mapValues<From, To>(
  record: Readonly<Record<string, From>>,
  change: (value: From) => To,
): Record<string, To> {
  return Object.fromEntries(Object.entries(record).map(([name, value]) => [name, change(value)]));
}
