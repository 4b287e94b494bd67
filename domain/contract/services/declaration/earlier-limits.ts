import type { Contract, Fields } from "../../contract.ts";
import { MessageBuffer } from "../../message-buffer.ts";
import { TOKEN_PREFIX } from "../../values/personal.ts";
import { utf8Length } from "../../values/text.ts";
import type { Encoder } from "../../wire/codec/flyweights.ts";
import type { Validator } from "../../wire/codec/validator.ts";
import { ContractMessages } from "../binding/contract-messages.ts";
import type { EffectKind } from "../effects/effect-kind.ts";
import type { AnyDeclaration } from "./any-declaration.ts";
import { declaredContract } from "./declared-contract.ts";
import type { Numbers, PartNumbers } from "./numbers.ts";

type Values = Readonly<Record<string, unknown>>;

interface Codecs {
  readonly messages: ContractMessages<Contract>;
  readonly validate: Validator;
  readonly encoders: Map<number, Encoder<Values>>;
}

/**
 * Holds messages to the limits of the active version, where a later version has widened a field.
 *
 * Invariant: a message is refused exactly if the build of the active version refuses it. So this has no rules of its own, and
 * asks the codecs of a contract with that version's limits.
 */
export class EarlierLimits {
  /** Versions that have widened a field of a message, in ascending order. */
  private readonly steps: readonly number[];
  /** By the step that ends their limits; made at first use. */
  private readonly codecs = new Map<number, Codecs>();
  private readonly trial = new MessageBuffer();

  constructor(
    private readonly declaration: AnyDeclaration,
    private readonly numbers: Numbers,
  ) {
    const steps = Object.values(numbers.messages).flatMap(({ fields }) => stepsIn(fields));
    this.steps = steps.sort((one, other) => one - other);
  }

  get isEmpty(): boolean {
    return this.steps.length === 0;
  }

  /** Checks a reply or event. Timers have only fixed-size fields. @param present its encoder with the declared limits @throws ContractError */
  check(present: object, values: object | undefined, version: number): void {
    const codecs = this.codecsIn(version);
    if (codecs === undefined) return;
    const { templateId } = present.constructor as unknown as { readonly templateId: number };
    if (!codecs.encoders.has(templateId)) {
      const [name] = Object.entries(this.numbers.messages).find(([, { id }]) => id === templateId)!;
      codecs.encoders.set(templateId, new (codecs.messages.encoder<Encoder<Values>>(name))());
    }
    codecs.encoders
      .get(templateId)!
      .claim(this.trial, version)
      .set((values ?? {}) as Values);
  }

  /** @returns undefined if the version has the present limits */
  effectIn(name: string, version: number): EffectKind | undefined {
    return this.codecsIn(version)?.messages.effectKinds.get(name);
  }

  /** Checks a command or query that the present limits accept. @returns the error, for the sender */
  requestFault(view: DataView, offset: number, length: number, version: number): string | undefined {
    const codecs = this.codecsIn(version);
    if (codecs === undefined) return undefined;
    const fault = codecs.validate(view, offset, length) ?? personalFault(codecs.messages, view, offset);
    return fault && `${fault} until a later version of ${this.declaration.name} is activated`;
  }

  private codecsIn(version: number): Codecs | undefined {
    if (this.isEmpty) return undefined;
    const step = this.steps.find((each) => each > version);
    if (step === undefined) return undefined;
    if (!this.codecs.has(step)) {
      const messages = new ContractMessages(declaredContract(this.declaration, this.numbers, version));
      this.codecs.set(step, { messages, validate: messages.requestValidator(), encoders: new Map() });
    }
    return this.codecs.get(step);
  }
}

function stepsIn(places: PartNumbers): number[] {
  return Object.values(places).flatMap(({ limitsBefore = {}, fields = {} }) => [
    ...Object.keys(limitsBefore).map(Number),
    ...stepsIn(fields),
  ]);
}

/** The bytes of a personal field have room for its token, so the validator lets a longer plain text pass. */
function personalFault(messages: ContractMessages, view: DataView, offset: number): string | undefined {
  const id = view.getUint16(offset + 2, true);
  const command = Object.entries(messages.contract.commands).find(([, each]) => each.id === id);
  if (command === undefined) return undefined;
  const faults = (path: string, fields: Fields, values: Values): string[] =>
    Object.entries(fields).flatMap(([name, field]) => {
      if (field.kind === "group") {
        return (values[name] as Values[]).flatMap((entry) => faults(`${path}.${name}`, field.fields, entry));
      }
      if (field.kind !== "utf8" || field.personal === undefined) return [];
      const text = (values[name] ?? "") as string;
      const fits = text.startsWith(TOKEN_PREFIX) || utf8Length(text) <= field.bytesMax;
      return fits ? [] : `${path}.${name} has ${utf8Length(text)} bytes; it takes at most ${field.bytesMax}`;
    });
  const [name, { fields }] = command;
  return faults(name, fields, messages.codec(name).decode(view, offset) as Values)[0];
}
