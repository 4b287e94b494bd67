import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Contract } from "@lockstep/domain/contract/contract";
import { answerFor } from "@lockstep/domain/contract/projection";
import { MemoryHistoryStore } from "@lockstep/test-kit/memory/memory-history-store";
import { personal, utf8 } from "@lockstep/domain/contract/fields";
import { personOf, storedBytesMax } from "@lockstep/domain/contract/values/personal";
import { expect, it, onTestFinished } from "vitest";
import { History } from "../history/history.ts";
import { Keyring } from "../personal/keyring.ts";
import { redact } from "../personal/redaction.ts";
import { StoredKeys } from "../personal/stored-keys.ts";
import { decryptText, encryptText } from "../personal/tokens.ts";

function directory(): string {
  const path = mkdtempSync(join(tmpdir(), "lockstep-keyring-"));
  onTestFinished(() => rmSync(path, { recursive: true }));
  return path;
}

const erased = (count: number, ...numbers: number[]) => ({
  count,
  isDestroyed: (number: number) => numbers.includes(number),
});
const keysOf = (keyring: Keyring): (string | undefined)[] =>
  [1, 2, 3, 4, 5, 6].map((number) => keyring.key(number)?.toString("hex"));

const destroy = (keyring: Keyring, table: ReturnType<typeof erased>): void => {
  keyring.destroy(table);
  keyring.save();
};

it("a copy of a new keyring has the same keys, and the same file after the same erasures in other steps", () => {
  const one = Keyring.create(directory());
  const other = Keyring.from(directory(), one.bytesOf());
  expect(keysOf(other)).toEqual(keysOf(one));
  destroy(one, erased(4, 4));
  destroy(one, erased(5, 2, 4));
  destroy(other, erased(5, 2, 4));
  expect(readFileSync(other.path)).toEqual(readFileSync(one.path));
});

it("the file keeps neither a destroyed key nor a link that leads to it", () => {
  const folder = directory();
  const keyring = Keyring.create(folder);
  const [keys, firstLink] = [keysOf(keyring), keyring.bytesOf().subarray(32)];
  destroy(keyring, erased(3, 2));
  expect(keysOf(Keyring.open(folder, keyring.id)!)).toEqual(keys.with(1, undefined));
  expect(readFileSync(keyring.path, "hex")).not.toContain(keys[1]);
  expect(readFileSync(keyring.path).includes(firstLink)).toBe(false);
});

it("any changed byte damages the header, or makes a hole of its slot", () => {
  const folder = directory();
  const keyring = Keyring.create(folder);
  destroy(keyring, erased(2, 2));
  const bytes = readFileSync(keyring.path);
  const openWithFlip = (at: number): Keyring => {
    writeFileSync(keyring.path, bytes.with(at, bytes[at] ^ 1));
    return Keyring.open(folder, keyring.id)!;
  };
  for (let at = 0; at < 64; at++) expect(() => openWithFlip(at)).toThrow("is damaged");
  for (let at = 64; at < bytes.length; at++) {
    expect(openWithFlip(at).holes()).toEqual([Math.floor(at / 32) - 1]);
  }
});

it("neither zeros nor another key's tombstone pass as an erasure", () => {
  const folder = directory();
  const keyring = Keyring.create(folder);
  destroy(keyring, erased(3, 3));
  const bytes = readFileSync(keyring.path);
  bytes.fill(0, 64, 96).copy(bytes, 96, 128, 160);
  writeFileSync(keyring.path, bytes);
  expect(Keyring.open(folder, keyring.id)!.holes(erased(3, 3))).toEqual([1, 2]);
});

it("a page of destroyed keys is written again from nothing, and later keys stay", () => {
  const folder = directory();
  const keyring = Keyring.create(folder);
  const key = Buffer.from(keyring.key(5_000)!);
  destroy(keyring, { count: 5_001, isDestroyed: (number) => number !== 5_000 });
  const bytes = readFileSync(keyring.path);
  rmSync(keyring.path);
  expect(keyring.save()).toBe(true);
  expect(readFileSync(keyring.path).equals(bytes)).toBe(true);
  expect(Keyring.open(folder, keyring.id)!.key(5_000)).toEqual(key);
});

it("a thread that reads the file forgets a text as soon as its key is destroyed, and takes no damage for that", () => {
  const folder = directory();
  const keyring = Keyring.create(folder);
  const [ann, ben] = ["Ann", "Ben"].map((name, at) => encryptText(name, at + 1, keyring.key(at + 1)!));
  const keys = new StoredKeys(folder);
  expect([keys.reveal(ann), keys.reveal(ben), keys.reveal("plain")]).toEqual(["Ann", "Ben", "plain"]);
  destroy(keyring, erased(2, 2));
  writeFileSync(keyring.path, readFileSync(keyring.path).fill(0, 64, 96));
  keys.refresh();
  expect(keys.reveal(ben)).toBe("");
  expect(() => keys.reveal(ann)).toThrow("lacks key 1");
});

it("a history has its projections drop what an erased key has decrypted, at the next commit and without a query", () => {
  const folder = directory();
  const keyring = Keyring.create(folder);
  const keys = new StoredKeys(folder);
  let kept = [1, 2];
  const dropErased = (isErased: (number: number) => boolean): void =>
    void (kept = kept.filter((each) => !isErased(each)));
  const service = answerFor({ name: "people", schemaId: 9 } as Contract, {});
  const projections = [{ name: "people", version: 1, open: () => ({ service, handlers: [], dropErased }) }];
  const history = new History(
    new MemoryHistoryStore(),
    { projections, kept: [], clockOf: () => undefined, keys },
    () => {},
  );
  expect(keys.reveal(encryptText("Ben", 2, keyring.key(2)!))).toBe("Ben");
  expect(kept).toEqual([1, 2]);
  destroy(keyring, erased(2, 2));
  history.markContiguous(); // Commits.
  expect(kept).toEqual([1]);
  writeFileSync(keyring.path, "damaged");
  history.markContiguous();
  expect(kept).toEqual([]);
});

it("a token of any text fits its field, names its person, and opens with its own key only", () => {
  const [key, other] = [Buffer.alloc(28, 1), Buffer.alloc(28, 2)];
  for (let length = 1; length < 100; length++) {
    const text = `${"\u0080".repeat(length >> 1)}${"\0".repeat(length & 1)}`;
    const token = encryptText(text, 4_000_000, key);
    expect(token.length).toBeLessThanOrEqual(storedBytesMax(personal(utf8(length, "text"))));
    expect([decryptText(token, key), decryptText(token, other)]).toEqual([text, undefined]);
    expect(personOf(token)).toBe("~pii:4000000");
  }
});

it("a failure's reason loses addresses and known texts, and keeps the rest", () => {
  const reason = "550 <ann@example.org>: Ann Lee unknown (node_modules/@lockstep/host)";
  expect(redact(reason, ["Ann", "Ann Lee"])).toBe(
    "550 <[personal]>: [personal] unknown (node_modules/@lockstep/host)",
  );
});
