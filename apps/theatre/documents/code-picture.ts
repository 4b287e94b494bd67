import { crc32, deflateSync } from "node:zlib";
import { encode } from "uqr";

const SIGNATURE = Buffer.from("89504e470d0a1a0a", "hex");
/** With one bit for a pixel, a byte is one module wide. */
const MODULE_PIXELS = 8;

/** Draws a QR code as a black-and-white PNG, because email clients show no SVG. */
export function codePicture(code: string): Buffer {
  const { data, size } = encode(code, { ecc: "M", border: 4 });
  const header = Buffer.alloc(13);
  header.writeUInt32BE(size * MODULE_PIXELS, 0);
  header.writeUInt32BE(size * MODULE_PIXELS, 4);
  header[8] = 1;
  const lines = data.flatMap((row) => {
    const unfiltered = Buffer.from([0, ...row.map((isDark) => (isDark ? 0 : 0xff))]);
    return Array.from({ length: MODULE_PIXELS }, () => unfiltered);
  });
  return Buffer.concat([
    SIGNATURE,
    chunk("IHDR", header),
    chunk("IDAT", deflateSync(Buffer.concat(lines))),
    chunk("IEND", Buffer.alloc(0)),
  ]);
}

function chunk(type: string, content: Buffer): Buffer {
  const bytes = Buffer.concat([Buffer.alloc(4), Buffer.from(type), content, Buffer.alloc(4)]);
  bytes.writeUInt32BE(content.length, 0);
  bytes.writeUInt32BE(crc32(bytes.subarray(4, -4)), bytes.length - 4);
  return bytes;
}
