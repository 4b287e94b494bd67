import type { Field, FixMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";

/** Fields of a BusinessMessageReject. @param refId id that the request has given */
export function businessReject(
  { sequence, type }: FixMessage,
  reason: string,
  text: string,
  refId?: string,
): Field[] {
  return [
    [Tag.RefSeqNum, String(sequence)],
    [Tag.RefMsgType, type],
    ...(refId === undefined ? [] : [[Tag.BusinessRejectRefID, refId] as const]),
    [Tag.BusinessRejectReason, reason],
    [Tag.Text, text],
  ];
}
