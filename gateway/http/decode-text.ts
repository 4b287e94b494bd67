import type { TextDecoder } from "node:util";

/**
 * Decodes a whole text. Use it wherever the encoding is not fixed.
 *
 * Node 20 has a shortcut that reads Windows-1252 as ISO 8859-1, which turns `€`, `’` and the other bytes from 0x80 to 0x9F
 * into control characters. Streams do not take it, and an encoding of single bytes leaves nothing to flush.
 */
export function decodeText(decoder: TextDecoder, bytes: Uint8Array): string {
  return decoder.encoding === "windows-1252"
    ? decoder.decode(bytes, { stream: true })
    : decoder.decode(bytes);
}
