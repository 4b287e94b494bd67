import type { KeyringKeeper } from "@lockstep/cluster/personal/keyring-keeper";
import { PersonalData } from "@lockstep/cluster/personal/personal-data";
import { PersonalMessages } from "@lockstep/cluster/personal/personal-messages";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { Fields } from "@lockstep/domain/contract/contract";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { secret, utf8 } from "@lockstep/domain/contract/fields";
import { allCustomFields } from "@lockstep/domain/contract/services/extensions/extension-numbers";
import { withMaskedSecrets } from "@lockstep/domain/contract/values/secret-values";
import { allProtocolsOf } from "@lockstep/host/application";
import { accounts, defineApplication, email } from "@lockstep/host/features";
import { expect, test } from "vitest";
import { giftCards } from "../extensions/gift-cards.ts";
import { theatre } from "../feature.ts";

const CODE = "ABCD0123ABCD0123";

const features = [accounts, email, theatre, giftCards];
const protocols = allProtocolsOf(
  defineApplication({ name: "own", description: "", module: import.meta.url, features }),
);

/** Of a log without personal data, where nothing else makes a node rewrite what it sends. */
const personalData = new PersonalData(
  new PersonalMessages(protocols.map(({ contract }) => contract)),
  {} as KeyringKeeper,
  () => ({ keys: { keyringId: 0 } }) as StateMachine,
);

/** Makes a message as version 2 of the extension did, with the code in all its custom fields. */
function filled(fields: Fields): object {
  const values = Object.entries(fields).map(([name, field]) => {
    if (field.kind === "group") return [name, [filled(field.fields)]];
    if ("format" in field) return [name, JSON.stringify({ giftCardCode: CODE })];
    const values = { data: new Uint8Array(0), ascii: "", utf8: "", bool: false, u64: 1n };
    return [name, values[field.kind as keyof typeof values] ?? 1];
  });
  return Object.fromEntries(values) as object;
}

const withCode = protocols
  .flatMap(({ messages }) => messages)
  .filter(({ definition }) => JSON.stringify(definition.fields).includes('"format":"customFields"'))
  .map((message) => {
    const output = new MessageBuffer();
    message.encode(filled(message.definition.fields), output);
    const sent = Buffer.from(personalData.revealMessage(output.message())).toString();
    return { name: message.name, isRequest: /command|query/.test(message.kind), sent };
  });

test("the bytes of every reply and event mask a value from before its field became a secret", () => {
  const outputs = withCode.filter(({ isRequest }) => !isRequest);
  expect(outputs.map(({ name }) => name)).toEqual(
    expect.arrayContaining(["TicketPage", "PurchaseFieldsChanged"]),
  );
  for (const { name, sent } of outputs) {
    expect(sent, name).not.toContain(CODE);
    expect(sent, name).toContain('{"giftCardCode":"********"}');
  }
});

test("requests keep their secrets", () => {
  const requests = withCode.filter(({ isRequest }) => isRequest);
  expect(requests).not.toEqual([]);
  for (const { name, sent } of requests) expect(sent, name).toContain(CODE);
});

test("a secret is one under its former name too", () => {
  const known = { name: "code", type: "text", isRequired: false, min: 0, max: 40, choices: [] } as const;
  const renamed = { ...known, name: "voucher", isSecret: true, formerNames: ["code"] } as const;
  const numbers = {
    customFields: [
      { since: 1, fields: [known] },
      { since: 2, fields: [renamed] },
    ],
  };
  const fields = allCustomFields(
    { customFields: { voucher: secret(utf8(40, "")) } } as never,
    numbers as never,
  );
  expect(withMaskedSecrets(`{"code":"${CODE}"}`, fields)).toBe('{"code":"********"}');
});
