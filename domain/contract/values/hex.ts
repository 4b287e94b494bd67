import { invariant } from "./invariant.ts";
import type { StoredField } from "../services/state/stored-entity.ts";

/** Writes each byte as two lower-case hexadecimal digits. */
export function hexOfBytes(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

/** @param hex output of `hexOfBytes` */
export function bytesOfHex(hex: string): Uint8Array {
  invariant(/^([0-9a-f]{2})*$/.test(hex));
  return Uint8Array.from({ length: hex.length / 2 }, (_, i) => parseInt(hex.slice(i * 2, i * 2 + 2), 16));
}

/** Field of bytes, stored as hexadecimal text. */
export const hexText: StoredField<Uint8Array> = {
  write: (writer, name, value) => writer.text(name, hexOfBytes(value)),
  read: (reader, name) => bytesOfHex(reader.text(name)),
};
