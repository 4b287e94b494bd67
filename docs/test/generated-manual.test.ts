import { readFileSync } from "node:fs";
import { accessContract } from "@lockstep/domain/access/access-contract";
import { optionTableOf } from "@lockstep/host/node/options/option-table";
import { application } from "@lockstep/test-kit/application";
import { expect, test } from "vitest";
import { commandTable, metricTable } from "./application-tables.ts";
import { capitalised, codeBlock, expectGenerated, table } from "./generated-blocks.ts";
import { Interfaces } from "./source-facts.ts";

test("the reference lists the commands of the CLI", async () => {
  expectGenerated("reference/operations-reference", "commands", await commandTable());
});

test("the reference lists a node's metrics", async () => {
  expectGenerated("reference/operations-reference", "metrics", await metricTable());
});

test("the reference lists a node's options", () => {
  const options = optionTableOf(application).filter(({ isHidden }) => isHidden !== true);
  const rows = options.map(({ flags, help }) => [`\`${flags}\``, capitalised(help)]);
  expectGenerated("reference/operations-reference", "node-options", table(["Option", "Effect"], rows));
});

test("the reference lists the built-in roles", () => {
  const rows = Object.entries(accessContract.sets.Roles.docs).map(([name, doc]) => [
    `\`${name.charAt(0).toLowerCase()}${name.slice(1)}\``,
    capitalised(doc),
  ]);
  expectGenerated("reference/operations-reference", "roles", table(["Role", "Rights"], rows));
});

test("the reference says what to do about each alert", () => {
  const rules = readFileSync("docs/deploy/alerts.yml", "utf8").split("- alert: ").slice(1);
  const rows = rules.map((rule) => {
    const [, action] = /description: "(.*)"/.exec(rule) ?? [];
    expect(action, `a description in ${rule}`).toBeDefined();
    const linked = action!.replaceAll(/\bdocs\/(\w+\/([\w-]+)\.md(?:#[\w-]+)?)/g, (_, path: string) => {
      return `[${/([\w-]+)(\.md)?$/.exec(path)![1].replaceAll("-", " ")}](../${path})`;
    });
    return [`\`${rule.split("\n")[0]}\``, linked];
  });
  expectGenerated("reference/operations-reference", "alerts", table(["Alert", "Action"], rows));
});

test.each([
  [
    "client-reference",
    "channel-listener",
    "gateway/client/requests/subscription.ts",
    "ChannelListener",
    "Listener",
  ],
  [
    "service-reference",
    "effect-settings",
    "domain/contract/services/effects/effect-types.ts",
    "EffectPolicy",
    "Setting",
  ],
])("the %s has the members of a %s", (page, name, source, type, heading) => {
  expectGenerated(`reference/${page}`, name, new Interfaces(source).table(type, heading));
});

test.each([
  ["getting-started/first-service", "counter", "counter/counter.ts"],
  ["getting-started/first-service", "counter-test", "counter/test/counter.test.ts"],
  ["building/services", "appointments", "appointments/appointments.ts"],
])("%s shows the example %s as it is", (page, name, path) => {
  expectGenerated(page, name, codeBlock("ts", readFileSync(`apps/examples/${path}`, "utf8")));
});

test.each([
  ...["contract", "model", "service", "history-contract", "history"].map((part) => [
    part,
    `auction-${part}.ts`,
  ]),
  ["application", "application.ts"],
  ["test", "test/auction.test.ts"],
])("the tutorial's %s is that of the example, under the reader's name", (part, path) => {
  const source = readFileSync(`apps/examples/auction/${path}`, "utf8")
    .replaceAll("auction", "saleroom")
    .replaceAll("Auction", "Saleroom")
    .replace("schemaId: 20", "schemaId: 100") // The first that is free, which `create` chooses.
    .replace("schemaId: 21", "schemaId: 101")
    .replace(/^.*startCommand:.*\n/m, "") // The reader's has an `npm run` of its own.
    .split(/^(?=test\()/m)
    .slice(0, 3) // The first two scenarios
    .join("");
  expectGenerated("building/services-in-classes", `saleroom-${part}`, codeBlock("ts", source));
});

test("the manual shows the end of the HAProxy configuration that is tested", () => {
  const configuration = readFileSync("docs/deploy/haproxy.cfg", "utf8");
  expectGenerated(
    "operating/deploy",
    "haproxy",
    codeBlock("text", configuration.slice(configuration.indexOf("frontend"))),
  );
});
