/** First byte of a frame with a whole text message; a server's frames are not masked. */
const WHOLE_TEXT = 0x81;
const LENGTH_IN_2_BYTES = 126;
const LENGTH_IN_8_BYTES = 127;
const MEDIUM_HEADER_BYTES = 4;
const HEADER_BYTES_MAX = 10;
/** Most bytes of UTF-8 for one unit of a string. */
const UNIT_BYTES_MAX = 3;

/** Memory in which frames are made while their size is not known yet. */
const workspace = Buffer.allocUnsafeSlow(131_072);

/**
 * Makes the WebSocket frames of text messages (RFC 6455, section 5.2) in one piece. `ws` writes each header and each
 * payload by itself, and a further piece in a stream costs more than the copy of a short message.
 */
export function textFrames(texts: readonly string[]): Buffer {
  let bytesMax = 0;
  for (const text of texts) bytesMax += HEADER_BYTES_MAX + UNIT_BYTES_MAX * text.length;
  const memory = bytesMax <= workspace.length ? workspace : Buffer.allocUnsafe(bytesMax);
  let end = 0;
  for (const text of texts) end = writeFrame(memory, end, text);
  return Buffer.from(memory.subarray(0, end));
}

/** UTF-8 bytes of a message. `sharedText` adds the frame that contains them. */
export type TextBytes = Uint8Array & { readonly frame?: Uint8Array };

/** Encodes and frames a message once, so that each of many clients costs only a write. */
export function sharedText(text: string): TextBytes {
  const frame = textFrames([text]);
  const headerBytes =
    frame[1] === LENGTH_IN_8_BYTES
      ? HEADER_BYTES_MAX
      : frame[1] === LENGTH_IN_2_BYTES
        ? MEDIUM_HEADER_BYTES
        : 2;
  return Object.assign(frame.subarray(headerBytes), { frame });
}

/** Writes the text first and the header then, because measuring a text costs as much. @returns the end of the frame */
function writeFrame(memory: Buffer, at: number, text: string): number {
  const payload = at + MEDIUM_HEADER_BYTES;
  const length = memory.write(text, payload);
  const headerBytes =
    length < LENGTH_IN_2_BYTES ? 2 : length <= 0xffff ? MEDIUM_HEADER_BYTES : HEADER_BYTES_MAX;
  if (headerBytes !== MEDIUM_HEADER_BYTES) memory.copyWithin(at + headerBytes, payload, payload + length);
  memory[at] = WHOLE_TEXT;
  if (headerBytes === MEDIUM_HEADER_BYTES) {
    memory[at + 1] = LENGTH_IN_2_BYTES;
    memory.writeUInt16BE(length, at + 2);
  } else if (headerBytes === HEADER_BYTES_MAX) {
    memory[at + 1] = LENGTH_IN_8_BYTES;
    memory.writeBigUInt64BE(BigInt(length), at + 2);
  } else memory[at + 1] = length;
  return at + headerBytes + length;
}
