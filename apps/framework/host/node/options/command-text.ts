import type { Protocol } from "@lockstep/domain/contract/protocol";
import { decodedMessageAt } from "../decoded-message.ts";

/**
 * Longest text that is printed. A venue's seat plan has 60,000 characters; `lockstep log decode` prints all of them.
 */
const CHARACTERS_MAX = 500;

/** Formats a command with its fields on one line: `exchange.CancelOrder {"orderId":17}`. */
export function commandText(message: DataView, protocols: readonly Protocol[]): string {
  const { service, name, fields } = decodedMessageAt(message, 0, protocols);
  const text = JSON.stringify(fields);
  const shown =
    text.length > CHARACTERS_MAX ? `${text.slice(0, CHARACTERS_MAX)}… (${text.length} characters)` : text;
  return `${service}.${name} ${shown}`;
}
