import { viewOf } from "../../wire/codec/layout.ts";
import { MessageSet } from "../binding/message-set.ts";
import type { Encoder } from "../../wire/codec/flyweights.ts";
import type { Context } from "../../context.ts";
import { type Contract, EFFECT_QUEUE_DEFAULT, type EffectDefinition, resultNameOf } from "../../contract.ts";
import { MessageBuffer } from "../../message-buffer.ts";
import { effectSchema } from "../../wire/schema/contract-schema.ts";
import type { EffectName, EffectOutcome, EffectStarter, EncodedOutcome } from "./effect-types.ts";

type Values = Readonly<Record<string, unknown>>;
type Reader = (view: DataView, offset: number) => Values;

/** Makes the kinds of effects of a contract, by name. */
export function effectKindsOf(contract: Contract): ReadonlyMap<string, EffectKind> {
  const definitions = Object.entries(contract.effects ?? {});
  if (definitions.length === 0) return new Map();
  const messages = new MessageSet({ ...effectSchema(contract), isActivated: true });
  return new Map(
    definitions.map(([name, definition]) => [
      name,
      new EffectKind(contract.schemaId, name, definition, messages),
    ]),
  );
}

/** One kind of effect: starts effects, and converts their fields and results. Cold path: plain values. */
export class EffectKind implements EffectName, EffectStarter<Values> {
  /** Name of its queue, which no rename changes. */
  readonly name: string;
  readonly queueMax: number;
  /** Readers of the forms that a declared service had in earlier versions, by template id. */
  readonly formerReaders: Map<number, Reader> = new Map();
  /** Set by `lockstep dev` for a kind that was added to an active draft: past commands must not reach the outside. */
  afterPosition = -1;
  /** Set for a declared service: returns this kind with the limits of a version, if a later one has widened them. */
  narrowerIn: ((version: number) => EffectKind | undefined) | undefined;
  private readonly buffer = new MessageBuffer();
  private readonly encoders = new Map<string, Encoder<Values>>();
  private readonly readers = new Map<string, Reader>();

  constructor(
    readonly schemaId: number,
    readonly declaredName: string,
    readonly definition: EffectDefinition,
    messages: MessageSet,
  ) {
    this.name = definition.storedAs ?? declaredName;
    this.queueMax = definition.queueMax ?? EFFECT_QUEUE_DEFAULT;
    for (const message of [declaredName, resultNameOf(declaredName)]) {
      const codec = messages.codec(message);
      this.encoders.set(message, new (messages.encoder<Encoder<Values>>(message))());
      this.readers.set(message, (view, offset) => codec.decode(view, offset) as Values);
    }
  }

  start(context: Context, fields: Values): number {
    return this.prepare(context, fields)(context);
  }

  /** Encodes the fields now. @returns a function that starts the effect, and cannot fail @throws ContractError */
  prepare(context: Context, fields: Values): (context: Context) => number {
    // In a hook, the context's own version is the product's.
    const version = context.versionOf?.(this.schemaId) ?? context.version;
    const { since = 0, orderBy } = this.definition;
    const message = this.encode(this.declaredName, fields, version);
    if (version < since || context.position <= this.afterPosition) return () => 0;
    const orderKey =
      orderBy === undefined
        ? ""
        : String((this.decodeFields(message)[orderBy] as string | number | undefined) ?? "");
    return (later) => later.effects?.start(this, message, orderKey, later) ?? 0;
  }

  count({ effects }: Context): number {
    return effects?.countOf(this) ?? 0;
  }

  hasRoom({ effects }: Context, count: number = 1): boolean {
    return effects === undefined || (!effects.isFull && effects.countOf(this) + count <= this.queueMax);
  }

  cancel({ effects }: Context, effectId: number): boolean {
    return effects?.cancel(this, effectId) ?? false;
  }

  retry(context: Context, effectId: number): boolean {
    return context.effects?.retry(this, effectId, context) ?? false;
  }

  decodeFields(message: Uint8Array): Values {
    return this.decode(this.declaredName, message);
  }

  /** @param version the active one @throws ContractError */
  encodeResult(result: object | undefined | void, version: number): Uint8Array {
    const hasFields = Object.keys(this.definition.result ?? {}).length > 0;
    return this.encode(resultNameOf(this.declaredName), (hasFields ? (result ?? {}) : {}) as Values, version);
  }

  /** True if the message is a result of this kind, in the present form or an earlier one. */
  isResult(message: Uint8Array): boolean {
    const { id, resultId = id } = this.definition;
    const templateId = viewOf(message).getUint16(2, true);
    return templateId === resultId || this.formerReaders.has(templateId);
  }

  decodeOutcome(outcome: EncodedOutcome): EffectOutcome<Values, Values> {
    const { effectId, attempts } = outcome;
    const common = { effectId, attempts, fields: this.decodeFields(outcome.fields) };
    return outcome.status === "succeeded"
      ? {
          ...common,
          status: outcome.status,
          result: this.decode(resultNameOf(this.declaredName), outcome.result),
        }
      : { ...common, status: outcome.status, reason: outcome.reason };
  }

  private encode(message: string, values: Values, version: number): Uint8Array {
    (this.narrowerIn?.(version) ?? this).encoders.get(message)!.claim(this.buffer, version).set(values);
    return this.buffer.copy();
  }

  private decode(name: string, message: Uint8Array): Values {
    const view = viewOf(message);
    const read = this.formerReaders.get(view.getUint16(2, true)) ?? this.readers.get(name)!;
    return read(view, 0);
  }
}
