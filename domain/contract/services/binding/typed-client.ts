import { REJECTED_TEMPLATE_ID } from "../../contract.ts";
import { ContractError } from "../../errors/contract-error.ts";
import { MessageBuffer } from "../../message-buffer.ts";
import { camel } from "../../wire/schema/names.ts";
import type { MessageCodec } from "../../protocol.ts";
import type { ClientChannel, Tagged } from "../../service.ts";
import type { ContractMessages } from "./contract-messages.ts";

/** @returns the reply as a plain object with its name */
export type ReplyDecoder<Reply> = (message: Uint8Array) => Reply;

/** Makes the class of a client that has one method for each command and query. */
export function typedClient<Client>(messages: ContractMessages): new (channel: ClientChannel) => Client {
  const { schemaId, commands, queries } = messages.contract;
  const decodeReply = replyDecoder<object>(messages);
  class TypedClient {
    readonly buffer: MessageBuffer = new MessageBuffer();

    constructor(readonly channel: ClientChannel) {}
  }
  for (const name of Object.keys({ ...commands, ...queries })) {
    let codec: MessageCodec | undefined;
    const request = function (this: TypedClient, value: object): Promise<object> {
      return new Promise((resolve) => {
        codec ??= messages.codec(name);
        codec.encode(value, this.buffer); // An invalid value rejects the promise.
        resolve(this.channel.request(schemaId, this.buffer.copy()).then(decodeReply));
      });
    };
    Object.assign(TypedClient.prototype, { [camel(name)]: request });
  }
  return TypedClient as unknown as new (channel: ClientChannel) => Client;
}

export function replyDecoder<Reply extends object>(messages: ContractMessages): ReplyDecoder<Reply> {
  const { name, replies } = messages.contract;
  const names = new Map(Object.entries(replies).map(([reply, { id }]) => [id, reply]));
  names.set(REJECTED_TEMPLATE_ID, "Rejected");
  const codecs = new Map<string, MessageCodec>();
  return (message) => {
    const view = new DataView(message.buffer, message.byteOffset, message.byteLength);
    const templateId = view.getUint16(2, true);
    const template = names.get(templateId);
    if (template === undefined) {
      throw new ContractError("OUT_OF_RANGE", "reply", templateId, `a template of a reply of ${name}`);
    }
    const codec = codecs.get(template) ?? messages.codec(template);
    codecs.set(template, codec);
    return { template, ...codec.decode(view, 0) } as Tagged<string, object> as Reply;
  };
}
