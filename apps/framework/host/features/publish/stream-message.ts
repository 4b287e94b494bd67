import type { PersonalMessages } from "@lockstep/cluster/personal/personal-messages";
import type { Reveal } from "@lockstep/cluster/personal/personal-texts";
import { TOKEN_PREFIX } from "@lockstep/domain/contract/values/personal";
import type { EventTime } from "@lockstep/domain/contract/projection";
import type { TakenEvent } from "./event-publisher.ts";

/** An event as a NATS message. */
export interface StreamMessage extends EventTime {
  /** `exchange.trades.2`: service, channel and the value of its key. */
  readonly subject: string;
  readonly json: string;
}

/** @param logId as a WebSocket has it: a cluster that was restored from a backup has another */
export function streamMessageOf(event: TakenEvent, logId: string): StreamMessage {
  const { position, step, timeUs, entry, view, offset } = event;
  const { channel, name } = entry;
  const key = entry.readKey(view, offset);
  const message = {
    channel: channel.path,
    ...(key === "" ? {} : { key }),
    event: name,
    place: `${position}.${step}`,
    logId,
    timeUs,
    body: entry.toJson(view, offset),
  };
  const subject = key === "" ? channel.path : `${channel.path}.${key.replaceAll(/[^\w-]/g, "_")}`;
  return { position, step, timeUs, subject, json: JSON.stringify(message) };
}

/** Decrypts the personal fields of an event. This is the last step, so that an erasure reaches the events that wait. */
export function revealedMessage(
  message: StreamMessage,
  personal: PersonalMessages,
  reveal: Reveal,
): StreamMessage {
  if (!message.json.includes(TOKEN_PREFIX)) return message;
  const json = JSON.parse(message.json) as { channel: string; event: string; body: object };
  const body = personal.revealJson(json.channel.split(".")[0], json.event, json.body, reveal);
  return { ...message, json: JSON.stringify({ ...json, body }) };
}
