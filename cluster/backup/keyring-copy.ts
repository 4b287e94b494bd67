import { setImmediate as nextTurn } from "node:timers/promises";
import { HEADER_BYTES, SLOT_BYTES, tombstonesIn } from "../personal/keyring-format.ts";
import { Keyring } from "../personal/keyring.ts";
import { BackupDamagedError } from "./backup-records.ts";
import type { ObjectStore } from "./object-store.ts";

/*
 * A backup has one keyring, the present one, so a restore to any time lacks the keys that were erased since.
 *
 * Its header and each page are objects named `keys/ID-PIECE-VERSION`. The version counts the slots and tombstones, so it is
 * equal on all nodes and rises with each erasure. Readers take the highest, and writers delete the others: the late write of
 * a deposed leader cannot bring a key back.
 */

export const KEYS_FOLDER = "keys/";
const NAME = /^keys\/(\d+)-(header|\d+)-(\d+)$/;
const READ_ATTEMPTS_MAX = 10;

interface Piece {
  readonly name: string;
  readonly keyringId: number;
  /** "header", or the number of a page. */
  readonly piece: string;
  readonly version: number;
}

/**
 * Sends the pieces that have changed, and deletes their predecessors.
 *
 * @param keyring has no holes
 * @param isLeader tells whether this node can know that other keyrings were given up
 */
export async function sendKeyring(
  store: ObjectStore,
  keyring: Keyring,
  isLeader: () => boolean,
): Promise<void> {
  const pieces = await listPieces(store);
  const before = newestOf(pieces, keyring.id);
  const send = async (piece: string, version: number, bytes: Uint8Array): Promise<void> => {
    if (version <= (before.get(piece)?.version ?? -1)) return;
    const name = `${KEYS_FOLDER}${keyring.id}-${piece}-${version}`;
    await store.put(name, new Uint8Array(bytes));
    pieces.push({ name, keyringId: keyring.id, piece, version });
  };
  // The header is read first and sent last, so that the pages have all slots that it counts.
  const [header, { storedCount, pageCount }] = [keyring.bytesOf(), keyring];
  for (let page = 0; page < pageCount; page++, await nextTurn()) {
    const slots = keyring.bytesOf(page).subarray(HEADER_BYTES);
    await send(String(page), slots.length / SLOT_BYTES + tombstonesIn(slots), slots);
  }
  await send("header", storedCount, header);
  const newest = newestOf(pieces, keyring.id);
  const outdated = pieces.filter((each) =>
    each.keyringId === keyring.id ? newest.get(each.piece) !== each : isLeader(),
  );
  await store.remove(outdated.map(({ name }) => name));
}

/** Reads the backup's keyrings into memory, for a node's directory. A missing or damaged page leaves holes. */
export async function fetchKeyrings(
  store: ObjectStore,
  nodeDirectory: string,
  onDamage: (error: BackupDamagedError) => void = () => {},
): Promise<Keyring[]> {
  let pieces = await listPieces(store);
  /** A running cluster may replace a piece at any time. */
  const fetchPiece = async (keyringId: number, piece: string): Promise<Uint8Array | undefined> => {
    for (let attempt = 1; ; attempt++, pieces = await listPieces(store)) {
      const name = newestOf(pieces, keyringId).get(piece)?.name;
      if (name === undefined) return undefined;
      const bytes = await store.get(name);
      if (bytes !== undefined) return bytes;
      if (attempt === READ_ATTEMPTS_MAX) throw new BackupDamagedError(name, "is listed, but missing");
    }
  };
  const asHole = (error: unknown): undefined => {
    if (!(error instanceof BackupDamagedError)) throw error;
    onDamage(error);
  };
  const keyrings: Keyring[] = [];
  for (const keyringId of new Set(pieces.map((each) => each.keyringId))) {
    const header = await fetchPiece(keyringId, "header").catch(asHole);
    if (header === undefined) continue;
    const keyring = Keyring.from(nodeDirectory, Buffer.from(header));
    pieces = await listPieces(store); // No page may be older than the header.
    for (let page = 0; page < keyring.pageCount; page++) {
      const slots = await fetchPiece(keyringId, String(page)).catch(asHole);
      if (slots !== undefined) keyring.absorb(page, Buffer.concat([header, slots]));
    }
    keyrings.push(keyring);
  }
  return keyrings;
}

async function listPieces(store: ObjectStore): Promise<Piece[]> {
  return (await store.list(KEYS_FOLDER)).flatMap((name) => {
    const match = NAME.exec(name);
    return match === null
      ? []
      : { name, keyringId: Number(match[1]), piece: match[2], version: Number(match[3]) };
  });
}

function newestOf(pieces: readonly Piece[], keyringId: number): Map<string, Piece> {
  const rising = pieces
    .filter((each) => each.keyringId === keyringId)
    .toSorted((one, other) => one.version - other.version);
  return new Map(rising.map((each) => [each.piece, each]));
}
