import { type AccountsMessages, accountsCodecs } from "@lockstep/domain/accounts/accounts-messages";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import type { MessageCodec, MessageTypes } from "@lockstep/domain/contract/protocol";

/** Commands and queries of one or more services, by name. */
export type RequestsOf<Messages extends MessageTypes> = Messages["commands"] & Messages["queries"];

export type FieldsOf<
  Messages extends MessageTypes,
  Name extends keyof RequestsOf<Messages>,
> = RequestsOf<Messages>[Name] extends { readonly fields: infer Fields } ? Fields : never;

/** Encodes a request in the oldest version that has its fields. */
export type RequestEncoder<Messages extends MessageTypes> = <Name extends keyof RequestsOf<Messages>>(
  name: Name,
  fields: FieldsOf<Messages, Name>,
) => Uint8Array;

const buffer = new MessageBuffer();

/** Creates an encoder for the requests of the accounts service and of the services with these codecs. */
export function requestEncoder<Messages extends MessageTypes = AccountsMessages>(
  others: readonly MessageCodec[] = [],
): RequestEncoder<AccountsMessages & Messages> {
  const codecs = new Map([...accountsCodecs, ...others].map((codec) => [codec.name, codec]));
  return (name, fields) => {
    codecs.get(name as string)!.encode(fields as object, buffer);
    return buffer.copy();
  };
}

export const encodeAccountsRequest: RequestEncoder<AccountsMessages> = requestEncoder();
