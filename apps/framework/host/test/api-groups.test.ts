import { expect, test } from "vitest";
import { accounts, type ApiGroup, defineApplication, defineExtension, defineService } from "../index.ts";

const groupOf = (title: string): ApiGroup[] => [{ title, requests: {} }];
const common = { doc: "Takes notes.", module: import.meta.url, state: {} };

test("a service in one file keeps its groups when sign-in adds those of access", () => {
  const { apiGroups } = defineService({
    ...common,
    name: "notes",
    signIn: true,
    apiGroups: groupOf("Notes"),
  });
  expect(apiGroups!.map(({ title }) => title)).toEqual(["Users and API keys", "Gateway internals", "Notes"]);
});

test("an application's groups follow those of its features and extensions, and so override them", () => {
  const notes = defineExtension(accounts, { ...common, name: "notes", apiGroups: groupOf("Notes") });
  const { apiGroups } = defineApplication({
    name: "own",
    description: "An application.",
    module: import.meta.url,
    features: [accounts, notes],
    apiGroups: groupOf("Own"),
  });
  expect(apiGroups).toEqual([...accounts.apiGroups!, ...groupOf("Notes"), ...groupOf("Own")]);
});
