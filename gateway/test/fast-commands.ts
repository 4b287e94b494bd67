import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import type { Protocol } from "@lockstep/domain/contract/protocol";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import { AnyRequest } from "@lockstep/test-kit/drawing/any-request";
import { Random } from "@lockstep/test-kit/drawing/random";
import { expect } from "vitest";
import { Catalog } from "../catalog.ts";
import { parseMessage, verbOf } from "../websocket/json-message.ts";
import { readFastCommand } from "../websocket/fast-command.ts";

export function readFast(text: string, catalog: Catalog): object | undefined {
  const fast = readFastCommand(Buffer.from(text), catalog);
  return fast && { ...fast, entry: fast.entry.url, bytes: [...fast.bytes] };
}

export function readInFull(text: string, catalog: Catalog): object {
  const message = parseMessage(Buffer.from(text));
  const entry = catalog.request("command", message[verbOf(message)]);
  const { id, body, idempotencyKey, sequence, forward = false } = message;
  return { id, entry: entry.url, bytes: [...entry.encode(body)], idempotencyKey, sequence, forward };
}

/**
 * Draws commands of a service, damaged or not, and checks that each one that is read from its bytes is the one that the
 * full parser reads.
 *
 * @returns how many were read from their bytes
 */
export function compareReadings(protocol: Protocol): number {
  const { contract, messages } = protocol;
  const catalog = new Catalog([protocol]);
  const random = new Random(1);
  const buffer = new MessageBuffer();
  let readCount = 0;
  const requests = new AnyRequest<undefined>(contract);
  for (const message of messages.filter(({ kind }) => kind === "command")) {
    for (let nth = 0; nth < 8; nth++) {
      message.encode(requests.of(undefined, message.name, random), buffer);
      const command = `${contract.name}.${kebab(message.name)}`;
      const whole = JSON.stringify({ id: nth, command, body: message.toJson(buffer.view, 0) });
      for (const text of [whole, ...Array.from({ length: 20 }, () => damaged(whole, random))]) {
        const fast = readFast(text, catalog);
        if (fast === undefined) continue;
        readCount++;
        expect(fast, text).toEqual(readInFull(text, catalog));
      }
    }
  }
  return readCount;
}

/** Removes, adds or replaces one character. */
function damaged(text: string, random: Random): string {
  const at = random.below(text.length);
  const other = random.pick(["", ...'0019 "\\,:{}.-eé\n'.split("")]);
  return text.slice(0, at) + other + text.slice(at + random.below(2));
}
