import { limits } from "@lockstep/cluster/limits";
import { RECORD_BYTES_MAX, RECORD_HEADER_BYTES } from "@lockstep/cluster/state-machine/tables/outputs";
import type { Contract } from "@lockstep/domain/contract/contract";
import { replyNames } from "@lockstep/domain/contract/define-contract";
import { messageShape, type Shape } from "@lockstep/domain/contract/wire/codec/shape";
import { contractSchema } from "@lockstep/domain/contract/wire/schema/contract-schema";

/** A reply or event that its contract allows to be larger than a node can deliver. */
export interface OversizedMessage {
  /** Such as `the reply of shop.ClearCart` or `the event shop.CartCleared`. */
  readonly message: string;
  /** Its size with every list full and every text at its longest. */
  readonly bytes: number;
  readonly bytesMax: number;
}

/** Lists the oversized messages of a contract. If there are none, whatever its codecs accept fits into a record. */
export function oversizedMessagesOf(contract: Contract): OversizedMessage[] {
  const schema = contractSchema(contract);
  const sizes = new Map(schema.messages.map((each) => [each.name, bytesMaxOf(messageShape(schema, each))]));
  const sized = (message: string, names: readonly string[], recordBytesMax: number): OversizedMessage => ({
    message,
    bytes: Math.max(...names.map((name) => sizes.get(name)!)),
    bytesMax: recordBytesMax - RECORD_HEADER_BYTES,
  });
  const repliesOf = (kind: "commands" | "queries", recordBytesMax: number): OversizedMessage[] =>
    Object.entries(contract[kind]).map(([name, request]) =>
      sized(`the reply of ${contract.name}.${name}`, replyNames(request), recordBytesMax),
    );
  return [
    ...repliesOf("commands", limits.replyBytesMax),
    ...repliesOf("queries", limits.queryReplyBytesMax),
    ...Object.keys(contract.events).map((name) =>
      sized(`the event ${contract.name}.${name}`, [name], RECORD_BYTES_MAX),
    ),
  ].filter(({ bytes, bytesMax }) => bytes > bytesMax);
}

function bytesMaxOf({ origin, block, parts }: Shape): number {
  return parts.reduce(
    (sum, part) => sum + part.headerSize + part.max * (part.kind === "group" ? bytesMaxOf(part.entry) : 1),
    origin + block.blockLength,
  );
}
