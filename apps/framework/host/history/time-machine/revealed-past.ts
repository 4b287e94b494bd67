import type { PersonalData } from "@lockstep/cluster/personal/personal-data";
import type { Reveal } from "@lockstep/cluster/personal/personal-texts";
import { TOKEN_PATTERN } from "@lockstep/domain/contract/values/personal";
import type { DecodedMessage } from "../../node/decoded-message.ts";
import type { OperatorActions, PastMoment } from "./past-messages.ts";

// The past is decrypted with the present keys, so it does not show erased people.

type Keys = Pick<PersonalData, "messages" | "reveal">;

export function revealedActions(found: OperatorActions, keys: Keys): OperatorActions {
  const actions = found.actions.map((action) => ({ ...action, command: revealed(action.command, keys) }));
  return { ...found, actions };
}

/** The state has no marks, so a change shows in plain text only what the moment's messages have in personal fields. */
export function revealedMoment(moment: PastMoment, { messages, reveal }: Keys): PastMoment {
  const texts = new Map<string, string>();
  const noting: Reveal = (token) => texts.set(token, reveal(token)).get(token)!;
  const plain = (message: DecodedMessage): DecodedMessage => revealed(message, { messages, reveal: noting });
  const known = <Value>(value: Value): Value | string =>
    typeof value === "string"
      ? value.replaceAll(new RegExp(TOKEN_PATTERN, "g"), (token) => texts.get(token) ?? token)
      : value;
  return {
    ...moment,
    command: plain(moment.command),
    reply: moment.reply && plain(moment.reply),
    events: moment.events.map(plain),
    changes: moment.changes?.map((change) => ({
      ...change,
      fields: change.fields.map(({ name, before, after }) => ({
        name,
        before: known(before),
        after: known(after),
      })),
    })),
  };
}

function revealed(message: DecodedMessage, { messages, reveal }: Keys): DecodedMessage {
  return { ...message, fields: messages.revealJson(message.service, message.name, message.fields, reveal) };
}
