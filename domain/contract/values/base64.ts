/**
 * Alphabet of Base64 (RFC 4648, section 4). The domain has no platform library, so the codec is written here.
 */
const alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
const NO_LETTER = 64;
/** Values of the letters, by their codes. */
const sextets = new Uint8Array(128).fill(NO_LETTER);
for (let i = 0; i < alphabet.length; i++) sextets[alphabet.charCodeAt(i)] = i;

export function base64Encode(bytes: Uint8Array): string {
  let text = "";
  for (let i = 0; i < bytes.length; i += 3) {
    const left = bytes.length - i;
    const word = (bytes[i] << 16) | ((left > 1 ? bytes[i + 1] : 0) << 8) | (left > 2 ? bytes[i + 2] : 0);
    text += alphabet[word >> 18] + alphabet[(word >> 12) & 63];
    text += left > 1 ? alphabet[(word >> 6) & 63] : "=";
    text += left > 2 ? alphabet[word & 63] : "=";
  }
  return text;
}

/**
 * Decodes padded Base64. Returns undefined if the text is not Base64, or not the canonical encoding of its
 * bytes.
 */
export function base64Decode(text: string): Uint8Array | undefined {
  const length = base64Length(text);
  if (Number.isNaN(length)) return undefined;
  const bytes = new Uint8Array(length);
  return writeBase64(new DataView(bytes.buffer), 0, text) ? bytes : undefined;
}

/** Counts the bytes that padded Base64 stands for. @returns NaN for a text whose length it cannot have */
export function base64Length(text: string): number {
  if (text.length % 4 !== 0) return NaN;
  return (text.length / 4) * 3 - (text.endsWith("==") ? 2 : text.endsWith("=") ? 1 : 0);
}

/** Writes the `base64Length` bytes of a text. @returns false if `base64Decode` refuses it */
export function writeBase64(view: DataView, offset: number, text: string): boolean {
  const end = offset + base64Length(text);
  let word = 0;
  let bits = 0;
  for (let i = 0, at = offset; at < end; i++) {
    const code = text.charCodeAt(i);
    const sextet = code < sextets.length ? sextets[code] : NO_LETTER;
    if (sextet === NO_LETTER) return false;
    word = ((word << 6) | sextet) & 0xffff;
    bits += 6;
    if (bits < 8) continue;
    bits -= 8;
    view.setUint8(at++, word >> bits);
  }
  return (word & ((1 << bits) - 1)) === 0; // The bits before the padding are zero.
}
