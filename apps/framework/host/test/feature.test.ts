import { expect, test, vi } from "vitest";
import type { Application } from "../application.ts";
import { access, accounts, defineApplication, defineFeature, type Feature } from "../features.ts";
import { integer } from "../node/options/node-option.ts";
import { parseOptions } from "../node/options/option-parser.ts";
import { sharedOptionsOf } from "../node/options/shared-options.ts";

const applicationOf = (...features: readonly Feature[]): Application =>
  defineApplication({ name: "shop", description: "A shop.", module: import.meta.url, features });

const till = defineFeature({
  name: "till",
  needs: ["accounts"],
  options: [
    {
      flags: "--till-port <port>",
      help: "port",
      parse: integer(0, 65_535),
      isPort: true,
      shared: "presence",
    },
  ],
});

const optionsOf = (application: Application, line: string): object =>
  parseOptions(application, ["node", "main.js", ...line.split(" ")]).options;

test("a feature that is listed before one that it needs is refused with both names", () => {
  expect(() => applicationOf(till, accounts)).toThrow("shop: list the feature accounts before till");
});

test("a feature that is listed twice is refused", () => {
  expect(() => applicationOf(accounts, access, accounts)).toThrow("shop lists the feature accounts twice");
});

test("the services of all features share one ledger, and each set of services has a new one", () => {
  const services = vi.fn<NonNullable<Feature["services"]>>(() => []);
  const application = applicationOf({ name: "one", services }, { name: "other", services });
  application.services();
  application.services();
  const [first, second, third] = services.mock.calls.map(([{ ledger }]) => ledger);
  expect(second).toBe(first);
  expect(third).not.toBe(first);
});

test("an application has no projection, demo, site or mailer unless a feature brings one", () => {
  const { projections, demo, site, mailer } = applicationOf(accounts, access);
  expect([projections, demo, site, mailer]).toEqual([[], undefined, undefined, undefined]);
});

test("a feature's option reaches every node of a local cluster, and each node takes a port of its own", () => {
  const application = applicationOf(accounts, till);
  expect(optionsOf(application, "--till-port 7000")).toMatchObject({
    nodeArguments: ["--till-port", "7000"],
  });
  expect(optionsOf(application, "--till-port 7000 --nodes 3 --node 3")).toMatchObject({ tillPort: 7_002 });
});

test("nodes compare a feature's shared option", () => {
  const application = applicationOf(accounts, till);
  const fingerprintOf = (line: string): string | undefined =>
    sharedOptionsOf(application, optionsOf(application, line) as never).find(
      ({ name }) => name === "--till-port",
    )?.fingerprint;
  expect(fingerprintOf("--nodes 1 --till-port 1")).toBe(fingerprintOf("--nodes 1 --till-port 2"));
  expect(fingerprintOf("--nodes 1 --till-port 1")).not.toBe(fingerprintOf("--nodes 1"));
});
