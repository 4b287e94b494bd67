import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { keyNumberOf } from "@lockstep/domain/contract/values/personal";
import { limits } from "../limits.ts";
import type { KeyTable } from "./key-table.ts";
import { Keyring, keyringPath } from "./keyring.ts";
import { decryptText } from "./tokens.ts";
import { isPresent } from "../optional-file.ts";

const CACHED_MAX = 500_000;

/** Decrypts tokens in a thread beside the node, from the node's file. */
export class StoredKeys {
  /** Called when the file has changed, for whoever keeps decrypted texts. */
  onErasure: (isErased: (keyNumber: number) => boolean) => void = () => {};
  private keyring: Keyring | undefined;
  private readonly texts = new Map<string, string>();
  private stamp = "";
  private isFresh = false;

  constructor(private readonly nodeDirectory: string) {}

  /** Makes the next `reveal` look at the file again, which has every erasure that the node has answered. */
  refresh(): void {
    this.isFresh = false;
  }

  /** Looks at the file now, if any text was decrypted, so that those of erased keys leave memory. */
  dropErased(): void {
    this.refresh();
    if (this.keyring === undefined) return;
    try {
      this.load();
    } catch {
      // Any key may have been erased. The next `reveal` reads the file again, and throws this error.
      this.use(undefined);
      this.stamp = "";
    }
  }

  /**
   * Decrypts a token.
   *
   * @returns "" if its key is destroyed; any other text unchanged
   * @throws CodedError KEYRING_DAMAGED while the file lacks the key; the node repairs it
   */
  readonly reveal = (value: string): string => {
    const number = keyNumberOf(value);
    if (number === undefined || number === 0) return value;
    if (!this.isFresh) this.load();
    const known = this.texts.get(value);
    if (known !== undefined) return known;
    const { keyring } = this;
    if (keyring === undefined || keyring.isHole(number)) {
      throw new CodedError("KEYRING_DAMAGED", `the keyring in ${this.nodeDirectory} lacks key ${number}`);
    }
    // All keys beyond the stored ones are alive, so a higher number is no key's.
    if (number > keyring.storedCount + limits.personalKeysMax) return value;
    const key = keyring.key(number);
    const text = key === undefined ? "" : (decryptText(value, key) ?? value);
    if (this.texts.size < CACHED_MAX) this.texts.set(value, text);
    return text;
  };

  private load(): void {
    const [id, other] = Keyring.idsIn(this.nodeDirectory);
    const isChosen = id !== undefined && other === undefined;
    const file = isChosen ? statSync(keyringPath(this.nodeDirectory, id), { bigint: true }) : undefined;
    // Two writes within a tick of the file system's clock have the same time, so a recent time proves nothing.
    const isSettled = file !== undefined && Date.now() - Number(file.mtimeMs) > 50;
    const stamp = isSettled ? `${id} ${file.mtimeNs}` : "";
    if (stamp === "" || stamp !== this.stamp) {
      this.use(isChosen ? Keyring.open(this.nodeDirectory, id) : undefined);
    }
    this.stamp = stamp;
    this.isFresh = true;
  }

  private use(keyring: Keyring | undefined): void {
    this.keyring = keyring;
    // All keys beyond the stored ones are alive.
    const isErased = (number: number): boolean =>
      keyring === undefined || (number <= keyring.storedCount && keyring.key(number) === undefined);
    for (const token of this.texts.keys()) if (isErased(keyNumberOf(token)!)) this.texts.delete(token);
    this.onErasure(isErased);
  }
}

/** Tells why the keyring of a directory cannot decrypt all that its log has alive. @returns undefined if it can */
export function keyringFault(directory: string, table: KeyTable): CodedError | undefined {
  if (table.keyringId === 0) return undefined;
  const path = keyringPath(directory, table.keyringId);
  const keyring = readable(directory, table.keyringId);
  if (keyring === undefined && !isPresent(path)) {
    return new CodedError(
      "KEYRING_MISSING",
      `the keyring ${path} is missing, with ${table.owners.size} keys`,
    );
  }
  const lost = keyring?.holes(table).length ?? table.owners.size;
  if (keyring !== undefined && lost === 0) return undefined;
  return new CodedError(
    "KEYRING_DAMAGED",
    `the keyring ${path} is damaged: ${lost} of ${table.owners.size} keys are lost`,
  );
}

/**
 * Gives a new directory the keyring of a node, without the keys that its table has destroyed.
 *
 * @throws CodedError KEYRING_MISSING or KEYRING_DAMAGED
 */
export function copyKeyring(from: string, into: string, table: KeyTable): void {
  const fault = keyringFault(from, table);
  if (fault !== undefined) {
    const advice = "back up another node, or start this one, and follow lockstep status";
    throw new CodedError(
      fault.code,
      `${fault.message}, so a backup could not read all personal data: ${advice}`,
    );
  }
  if (table.keyringId === 0) return;
  const copy = merged([Keyring.open(from, table.keyringId)!], into);
  copy.destroy(table);
  copy.save();
}

/** Gives a restored directory the keyrings of its sources. Its node applies the erasures when it starts. */
export function carryKeyrings(sources: readonly string[], into: string): void {
  const nodesOf = (path: string): string[] =>
    readdirSync(path).flatMap((name) => (/^node-\d+$/.test(name) ? join(path, name) : []));
  const nodes = sources.filter((each) => isPresent(each)).flatMap((each) => [each, ...nodesOf(each)]);
  for (const id of new Set(nodes.flatMap((node) => Keyring.idsIn(node)))) {
    const copies = nodes.flatMap((node) => readable(node, id) ?? []);
    if (copies.length > 0) merged(copies, into).save();
  }
}

/** Copies the first keyring into memory, fills its holes from the others, and destroys the keys that any has destroyed. */
function merged(copies: readonly Keyring[], into: string): Keyring {
  const keyring = Keyring.from(into, copies[0].bytesOf());
  for (const copy of copies) {
    for (const page of keyring.damagedPages) keyring.absorb(page, copy.bytesOf(page));
  }
  for (const copy of copies.slice(1)) {
    keyring.destroy({
      count: copy.storedCount,
      isDestroyed: (number) => copy.key(number) === undefined && !copy.isHole(number),
    });
  }
  return keyring;
}

/** @returns undefined if the file is missing or its header is damaged, which `keyringFault` tells */
function readable(directory: string, id: number): Keyring | undefined {
  try {
    return Keyring.open(directory, id);
  } catch (error) {
    if (error instanceof CodedError) return undefined;
    throw error;
  }
}
