import { REJECTED_TEMPLATE_ID } from "@lockstep/domain/contract/contract";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import type { MessageProtocol, Protocol } from "@lockstep/domain/contract/protocol";
import { ownerOfCode } from "@lockstep/domain/contract/services/extensions/extension-numbers";
import { SystemRejection } from "@lockstep/domain/contract/errors/system-rejections";
import { ScenarioError } from "../scenario-error.ts";
import { parsedObject } from "@lockstep/domain/contract/values/custom-values";

/** A message in tests: its name and its fields. A rejection also has the name of its code. */
export interface Message {
  readonly template: string;
  readonly [field: string]: unknown;
}

/** A name of a contract, with its definition. */
export interface Term {
  readonly protocol: Protocol;
  readonly message: MessageProtocol;
}

const systemRejections: ReadonlyMap<number, string> = new Map(
  Object.entries(SystemRejection).map(([name, code]) => [code, name]),
);

/** The names of all contracts in a test; converts between names with plain objects, and bytes. */
export class Vocabulary {
  private readonly buffer = new MessageBuffer();

  constructor(readonly protocols: readonly Protocol[]) {}

  /** @throws ScenarioError if no contract has the name, or several have it */
  term(name: string): Term {
    const found = this.protocols.flatMap((protocol) => {
      const message = name === "Rejected" ? undefined : protocol.named(name);
      return message === undefined ? [] : [{ protocol, message }];
    });
    if (found.length === 1) return found[0];
    const contracts = found.map(({ protocol }) => protocol.contract.name);
    if (found.length > 1) throw new ScenarioError(`${contracts.join(" and ")} both have a ${name}`);
    throw new ScenarioError(`no contract here has a ${name}`);
  }

  hasEvent(name: string): boolean {
    return this.protocols.some((protocol) => protocol.named(name)?.kind === "event");
  }

  /** True if exactly one contract has the name. */
  isClear(name: string): boolean {
    return this.protocols.filter((protocol) => protocol.named(name) !== undefined).length === 1;
  }

  /** @throws ContractError with the wrong field */
  encode({ message }: Term, fields: object): Uint8Array {
    message.encode(withCustomText(fields), this.buffer);
    return this.buffer.copy();
  }

  /** Decodes one message. */
  decode(bytes: Uint8Array): Message {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    const schemaId = view.getUint16(4, true);
    const templateId = view.getUint16(2, true);
    const protocol = this.protocols.find(({ contract }) => contract.schemaId === schemaId);
    if (templateId === REJECTED_TEMPLATE_ID) return this.decodeRejection(view, protocol);
    const message = protocol?.at(view, 0);
    if (message === undefined) {
      throw new ScenarioError(
        `a message has schema ${schemaId}, template ${templateId}: no contract here has it`,
      );
    }
    return { template: message.name, ...withCustomObjects(message.decode(view, 0)) };
  }

  /** Decodes a rejection. All messages here have the same rejection header, including the cluster's own. */
  private decodeRejection(view: DataView, protocol: Protocol | undefined): Message {
    const codec = this.protocols[0].named("Rejected")!;
    const { code, value } = codec.decode(view, 0) as { code: number; value?: number };
    // A test may list the product's plain protocol, which lacks the codes of its fork.
    const owner = this.protocols.find(({ contract }) => contract.schemaId === ownerOfCode(code));
    const known = protocol?.rejection(code) ?? owner?.rejection(code);
    const rejection = protocol === undefined ? systemRejections.get(code) : known?.name;
    return {
      template: "Rejected",
      rejection: rejection ?? `code ${code}`,
      ...(value === undefined ? {} : { value }),
    };
  }

  /** Lists the names of messages of one kind in all contracts, for advice. */
  names(kind: MessageProtocol["kind"]): string[] {
    return this.protocols.flatMap(({ messages }) =>
      messages.filter((message) => message.kind === kind).map(({ name }) => name),
    );
  }

  /** Returns the name of a contract's template; undefined if there is none. */
  nameOf(schemaId: number, templateId: number): string | undefined {
    const protocol = this.protocols.find(({ contract }) => contract.schemaId === schemaId);
    return protocol?.messages.find((message) => message.templateId === templateId)?.name;
  }
}

// Tests write and read `customFields` as an object, as JSON has it. The codecs have it as text.

function withCustomText(fields: object): object {
  const { customFields } = fields as { readonly customFields?: unknown };
  return typeof customFields === "object"
    ? { ...fields, customFields: JSON.stringify(customFields) }
    : fields;
}

function withCustomObjects(fields: object): object {
  const entries = Object.entries(fields).flatMap(([name, value]: [string, unknown]): [string, unknown][] => {
    if (Array.isArray(value)) {
      return [
        [
          name,
          value.map((entry: unknown) => (typeof entry === "object" ? withCustomObjects(entry!) : entry)),
        ],
      ];
    }
    if (name !== "customFields" || typeof value !== "string") return [[name, value]];
    return value === "" ? [] : [[name, parsedObject(value) ?? value]];
  });
  return Object.fromEntries(entries);
}
