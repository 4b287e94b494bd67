import { chownSync, mkdirSync, readdirSync, renameSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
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

test.each(["", "venue"])(
  "nothing is written to an empty mount point (folder %j), but a deleted backup begins again",
  async (folder) => {
    const mount = join(makeDirectory(), "mount");
    const store = new DirectoryStore(join(mount, folder));
    for (const name of [OWNER, "one"]) await store.put(name, Buffer.of(1));
    renameSync(mount, `${mount}-volume`);
    mkdirSync(mount);
    await expect(store.create("two", Buffer.of(2))).rejects.toMatchObject({ code: "BACKUP_UNMOUNTED" });
    expect(readdirSync(mount)).toEqual([]);
    renameSync(`${mount}-volume`, mount);
    expect(await store.create("two", Buffer.of(2))).toBe(true);
    rmSync(join(mount, folder), { recursive: true });
    expect(await store.create(OWNER, Buffer.of(3))).toBe(true);
  },
);

test.each(["", "venue"])(
  "a node that starts before its volume is mounted (folder %j) writes nothing there, but may back up elsewhere",
  async (folder) => {
    const [mount, note] = [join(makeDirectory(), "mount"), join(makeDirectory(), "note")];
    const before = new DirectoryStore(join(mount, folder), note);
    for (const name of [OWNER, "one"]) await before.put(name, Buffer.of(1));
    renameSync(mount, `${mount}-volume`);
    mkdirSync(mount);
    const store = new DirectoryStore(join(mount, folder), note);
    await expect(store.create(OWNER, Buffer.of(2))).rejects.toMatchObject({ code: "BACKUP_UNMOUNTED" });
    expect(await new DirectoryStore(makeDirectory(), note).create(OWNER, Buffer.of(2))).toBe(true);
    renameSync(`${mount}-volume`, mount);
    expect(await store.has("one")).toBe(true);
    expect(await store.create("two", Buffer.of(2))).toBe(true);
  },
);

test("what is written to a directory belongs to the backup's user, even if root writes it", async () => {
  const root = makeDirectory();
  const store = new DirectoryStore(root);
  await store.put(OWNER, Buffer.of(1));
  const uid = process.getuid!() || 65_534;
  chownSync(join(root, OWNER), uid, process.getgid!());
  await store.put("folder/one", Buffer.of(1));
  expect(["folder", "folder/one"].map((name) => statSync(join(root, name)).uid)).toEqual([uid, uid]);
});
