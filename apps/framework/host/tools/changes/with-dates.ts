import type { FieldDefinition } from "@lockstep/domain/contract/contract";
import type { Protocol } from "@lockstep/domain/contract/protocol";
import { MOMENT } from "@lockstep/domain/contract/values/moment";
import { dateOf } from "@lockstep/gateway/http/csv";
import type { DecodedMessage } from "../../node/decoded-message.ts";

type Definitions = Readonly<Record<string, FieldDefinition>>;

/** Replaces the microseconds of a message's moments by dates, which a developer can read. */
export function withDates(message: DecodedMessage, protocols: readonly Protocol[]): DecodedMessage {
  const protocol = protocols.find(({ contract }) => contract.name === message.service);
  const definition = protocol?.named(message.name)?.definition;
  return definition === undefined
    ? message
    : { ...message, fields: datesIn(message.fields, definition.fields) };
}

function datesIn(fields: object, definitions: Definitions): object {
  const members = Object.entries(fields).map(([name, value]: [string, unknown]) => {
    const definition = definitions[name];
    if (definition?.kind === "group") {
      return [name, (value as object[]).map((entry) => datesIn(entry, definition.fields))];
    }
    const isMoment = definition?.unit === MOMENT && typeof value === "number" && value > 0;
    return [name, isMoment ? dateOf(value).replace(/\.?0{1,6}Z$/, "Z") : value];
  });
  return Object.fromEntries(members) as object;
}
