import { PartitionedPort } from "@lockstep/gateway/partitions/partitioned-port";
import { allProtocolsOf } from "@lockstep/host/application";
import {
  access,
  accounts,
  defineApplication,
  defineExtension,
  email,
  type Feature,
  webhooks,
} from "@lockstep/host/index";
import { theatre } from "@lockstep/theatre/feature";
import { expect, test } from "vitest";
import { exchangeRules } from "../exchange-rules.ts";
import { withExtensionRules } from "../extension-rules.ts";
import { partitionOf } from "../partition-application.ts";

const module = import.meta.url;
const theatreWith = (feature: Feature) =>
  defineApplication({
    name: "venue",
    description: "",
    module,
    features: [accounts, email, theatre, access, feature],
  });
const notes = defineExtension(theatre, {
  name: "notes",
  doc: "For tests.",
  module,
  commands: { Note: { handle: () => undefined } },
  partitions: "first",
});

test("a partition has the services of its application's products and extensions, and no others", () => {
  const { protocols, ...partition } = partitionOf(theatreWith(notes), module);
  const nameOf = (id: number) => protocols.find(({ contract }) => contract.schemaId === id)?.contract.name;
  expect(partition.services().map(({ schemaId }) => nameOf(schemaId))).toEqual([
    "accounts",
    "ticketing",
    "access",
    "partitions",
    "notes",
  ]);
});

test("one word puts all requests of an extension into the first partition", () => {
  const whole = theatreWith(notes);
  const rules = withExtensionRules(exchangeRules({ copy: () => Promise.resolve() }), whole);
  expect(rules.onlyInFirst).toContain("notes");
  expect(new PartitionedPort([], allProtocolsOf(whole), rules).unrouted).toEqual([]);
});

test("a service that is no extension is named instead of being left out", () => {
  expect(() => partitionOf(theatreWith(webhooks), module)).toThrow("cannot run the feature webhooks");
});
