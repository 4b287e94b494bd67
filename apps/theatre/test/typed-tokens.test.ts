import { PersonalMessages } from "@lockstep/cluster/personal/personal-messages";
import { encrypted, revealed } from "@lockstep/cluster/personal/personal-texts";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import type { Fields } from "@lockstep/domain/contract/contract";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { allProtocolsOf } from "@lockstep/host/application";
import { defineExtension, personal, utf8 } from "@lockstep/host/extension";
import { access, accounts, defineApplication, email } from "@lockstep/host/features";
import { revealedMessage } from "@lockstep/host/features/publish/stream-message";
import { revealedMoment } from "@lockstep/host/history/time-machine/revealed-past";
import { expect, test } from "vitest";
import { theatre } from "../feature.ts";

const questions = defineExtension(theatre, {
  name: "questions",
  doc: "Asks a personal question and another one.",
  module: import.meta.url,
  customFields: { diet: personal(utf8(100, "Diet"), { since: 2 }), wish: utf8(100, "Wish") },
});
const features = [accounts, email, theatre, access, questions];
const application = defineApplication({
  name: "own",
  description: "A theatre.",
  module: import.meta.url,
  features,
});
const protocols = allProtocolsOf(application);
const personalMessages = new PersonalMessages(protocols.map(({ contract }) => contract));

/** A token in a marked field, and one that a client has typed into any other. */
const [MARKED, TYPED] = [1, 2].map((number) => `~pii:${number}:${"A".repeat(38)}`) as [string, string];
const reveal = (value: string): string => ({ [MARKED]: "Ann", [TYPED]: "LEAKED" })[value] ?? value;

/** Makes a message with a token in each text that has room for one. */
function filled(fields: Fields): object {
  const values = Object.entries(fields).map(([name, field]) => {
    if (field.kind === "group") return [name, [filled(field.fields)]];
    if (field.kind === "data") return [name, new Uint8Array(0)];
    if (field.kind === "ascii") return [name, field.length < TYPED.length ? "" : TYPED];
    if (field.kind !== "utf8") return [name, { bool: false, u64: 1n }[field.kind as string] ?? 1];
    const token = field.personal === undefined ? TYPED : MARKED;
    if ("format" in field) return [name, JSON.stringify({ diet: token, wish: TYPED })];
    return [name, field.bytesMax < token.length ? "" : token];
  });
  return Object.fromEntries(values) as object;
}

const hasText = (fields: Fields): boolean =>
  Object.values(fields).some((field) =>
    field.kind === "group" ? hasText(field.fields) : field.kind === "utf8",
  );

const all = protocols.flatMap(({ contract, messages, isOfHistory }) =>
  messages
    .filter(({ definition }) => hasText(definition.fields))
    .map((message) => {
      const output = new MessageBuffer();
      message.encode(filled(message.definition.fields), output);
      const bytes = output.message().slice();
      const json = message.toJson(viewOf(bytes), 0);
      const expected = JSON.parse(JSON.stringify(json).replaceAll(MARKED, "Ann")) as object;
      return { service: contract.name, name: message.name, isOfHistory, message, bytes, json, expected };
    }),
);
const ofServices = all.filter(({ isOfHistory }) => isOfHistory !== true);

test("in the bytes of every message, exactly the marked texts are decrypted", () => {
  expect(all.filter(({ json }) => JSON.stringify(json).includes(MARKED)).length).toBeGreaterThan(35);
  for (const { name, message, bytes, expected } of all) {
    const plain = personalMessages.rewrite(bytes, (text) => revealed(text, reveal));
    expect(message.toJson(viewOf(plain), 0), name).toEqual(expected);
  }
});

test("in the JSON of every message, as webhooks get it, exactly the marked texts are decrypted", () => {
  for (const { service, name, json, expected } of ofServices) {
    expect(personalMessages.revealJson(service, name, json, reveal), name).toEqual(expected);
  }
});

test("in every published event, exactly the marked texts are decrypted", () => {
  for (const { service, name, json, expected } of ofServices.filter(
    ({ message }) => message.kind === "event",
  )) {
    const envelope = { channel: `${service}.events`, key: TYPED, event: name };
    const stored = {
      position: 1,
      step: 0,
      timeUs: 1,
      subject: "",
      json: JSON.stringify({ ...envelope, body: json }),
    };
    const plain: unknown = JSON.parse(revealedMessage(stored, personalMessages, reveal).json);
    expect(plain, name).toEqual({ ...envelope, body: expected });
  }
});

test("in every moment of the past, exactly the marked texts are decrypted, in the changes of the state too", () => {
  for (const { service, name, json, expected } of ofServices) {
    const fields = [{ name: "text", before: TYPED, after: MARKED }];
    const changes = [{ service, kind: "row", id: 1, change: "changed", fields }] as const;
    const place = { position: 1, firstPosition: 1, lastPosition: 1, timeUs: 1, principalId: 1 };
    const moment = {
      ...place,
      command: { service, name, fields: json },
      reply: undefined,
      events: [],
      changes,
    };
    const plain = revealedMoment(moment, { messages: personalMessages, reveal });
    const after = JSON.stringify(json).includes(MARKED) ? "Ann" : MARKED;
    expect(plain.command.fields, name).toEqual(expected);
    expect(plain.changes![0]!.fields, name).toEqual([{ name: "text", before: TYPED, after }]);
  }
});

test.each([1, 2, 4])("in version %i, no request carries a typed token into a marked field", (version) => {
  const encryption = { encrypt: () => "encrypted", onToken: () => "refused" };
  for (const { name, bytes } of all.filter(({ message }) => /command|query/.test(message.kind))) {
    const stored = personalMessages.rewrite(bytes, (text) => encrypted(text, 1, () => version, encryption));
    expect(Buffer.from(stored).includes(MARKED), name).toBe(false);
  }
});
