import { ContractError } from "@lockstep/domain/contract/errors/contract-error";
import type { MessageProtocol, Protocol } from "@lockstep/domain/contract/protocol";
import { TimeZone } from "@lockstep/host/node/time-zone";

/**
 * Lets gateways and tools refuse a hall's time zone that does not exist. The service itself checks only the form of the
 * name: lists of zones differ between machines, and all nodes must give the same answer.
 */
export function withKnownZones(ticketing: Protocol): Protocol {
  const checked = withKnownZone(ticketing.named("SetTimeZone")!);
  const replaced = <Found extends MessageProtocol | undefined>(found: Found): Found | MessageProtocol =>
    found?.name === checked.name ? checked : found;
  return {
    ...ticketing,
    messages: ticketing.messages.map((message) => replaced(message)),
    named: (name) => replaced(ticketing.named(name)),
    at: (view, offset) => replaced(ticketing.at(view, offset)),
  };
}

function withKnownZone(message: MessageProtocol): MessageProtocol {
  return {
    ...message,
    fromJson(json, output) {
      message.fromJson(json, output); // First: it refuses values that are no text.
      const { timeZone } = json as { readonly timeZone: string };
      const expected = expectedFor(timeZone);
      if (expected === undefined) return;
      throw new ContractError("OUT_OF_RANGE", "SetTimeZone.timeZone", timeZone, expected);
    },
    fromUsualJson: () => false, // That reader would pass by the check.
    validate(view, offset, length) {
      const reason = message.validate(view, offset, length);
      if (reason !== undefined) return reason;
      const expected = expectedFor(message.toJson(view, offset)["timeZone"] as string);
      return expected && `SetTimeZone.timeZone takes ${expected}`;
    },
  };
}

/** Describes the names that are accepted in place of this one; `undefined` if a zone has it. */
function expectedFor(name: string): string | undefined {
  if (TimeZone.named(name)?.name === name) return undefined;
  const near = TimeZone.near(name);
  return near.length === 0
    ? "an IANA time zone, such as Europe/Berlin"
    : `a known time zone; closest matches: ${near.join(", ")}`;
}
