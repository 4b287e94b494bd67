import { MemoryObjectStore } from "@lockstep/test-kit/memory/memory-object-store";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterAll, describe, expect, test } from "vitest";
import { OWNER } from "../backup/backup-records.ts";
import { DirectoryStore } from "../backup/directory-store.ts";
import { EncryptedStore } from "../backup/encrypted-store.ts";
import { testObjectStore } from "./object-store-contract.ts";

afterAll(stopProcesses);

describe("a directory", () => {
  testObjectStore(() => new DirectoryStore(makeDirectory()));
});
describe("encrypted memory", () => {
  testObjectStore(() => new EncryptedStore(new MemoryObjectStore(), "key"));
});

test("an encrypted object is refused with another key, under another name, and with any byte changed", async () => {
  const plain = new MemoryObjectStore();
  const store = new EncryptedStore(plain, "key");
  for (const name of [OWNER, "one"]) await store.put(name, Buffer.from("a secret"));
  const stored = plain.objects.get("one")!;
  expect(Buffer.from(stored).includes("secret")).toBe(false);
  await expect(new EncryptedStore(plain, "other").get(OWNER)).rejects.toThrow("another key");
  await plain.put("two", stored);
  await expect(store.get("two")).rejects.toThrow("two is damaged");
  for (const [at, byte] of stored.entries()) {
    await plain.put("one", stored.with(at, byte ^ 1));
    await expect(store.get("one")).rejects.toThrow("one is damaged");
  }
});

test("an object is compressed before it is encrypted", async () => {
  const plain = new MemoryObjectStore();
  await new EncryptedStore(plain, "key").put("one", Buffer.alloc(100_000, "an order"));
  expect(plain.objects.get("one")!.length).toBeLessThan(1_000);
});
