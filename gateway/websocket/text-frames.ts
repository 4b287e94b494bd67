/** First byte of a frame with a whole text message; a server's frames are not masked. */
const WHOLE_TEXT = 0x81;
const LENGTH_IN_2_BYTES = 126;
const LENGTH_IN_8_BYTES = 127;

/**
 * Makes the WebSocket frame of a text message (RFC 6455, section 5.2) in one piece. `ws` writes header and payload
 * separately, and the cost of a second piece in a stream is higher than that of copying a short message.
 */
export function textFrame(text: string): Buffer {
  const length = Buffer.byteLength(text);
  if (length < LENGTH_IN_2_BYTES) {
    const frame = Buffer.allocUnsafe(2 + length);
    frame[0] = WHOLE_TEXT;
    frame[1] = length;
    frame.write(text, 2);
    return frame;
  }
  const isShort = length <= 0xffff;
  const header = isShort ? 4 : 10;
  const frame = Buffer.allocUnsafe(header + length);
  frame[0] = WHOLE_TEXT;
  frame[1] = isShort ? LENGTH_IN_2_BYTES : LENGTH_IN_8_BYTES;
  if (isShort) frame.writeUInt16BE(length, 2);
  else frame.writeBigUInt64BE(BigInt(length), 2);
  frame.write(text, header);
  return frame;
}
