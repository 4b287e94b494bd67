import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { inflateSync } from "node:zlib";
import { pictureTypeOf } from "@lockstep/domain/ticketing/site/picture-type";
import type { FolderReader } from "./folder-reader.ts";
import { readListed } from "../folder-error.ts";

/** A logo or poster, from the venue's folder or from the log. */
export interface Picture {
  readonly type: string;
  /** Changes with the content, so that browsers may keep the picture under an address with it. */
  readonly tag: string;
  read(): Promise<Buffer>;
}

/** A picture that PDF files and email programs can show. */
export interface PrintedPicture {
  readonly type: string;
  readonly content: Buffer;
}

const HEAD_BYTES = 4_096;
/** Every ticket's PDF decodes the logo. */
const PIXEL_BYTES_MAX = 64_000_000;

/** Recognises a picture by its content, because a file saved from a web page often has the wrong ending. */
export function pictureIn(reader: FolderReader, path: string): Picture | undefined {
  return readListed(path, () => {
    const file = openSync(path, "r");
    try {
      const head = Buffer.alloc(HEAD_BYTES);
      const type = typeOf(head.subarray(0, readSync(file, head)));
      const { size, mtimeMs } = fstatSync(file);
      if (size === 0) return reader.report(path, "the file is empty");
      if (type === undefined) {
        return reader.report(path, "this is not a PNG, JPEG, WebP, GIF, AVIF or SVG picture");
      }
      return { type, tag: `${size}-${Math.round(mtimeMs)}`, read: () => readFile(path) };
    } finally {
      closeSync(file);
    }
  });
}

/** Returns a complete PNG or JPEG picture for printing; undefined for any other. */
export function printable(content: Buffer): PrintedPicture | undefined {
  const type = pictureTypeOf(content);
  const isWhole = type === "image/png" ? isWholePng(content) : type === "image/jpeg" && hasFrame(content);
  return isWhole ? { type: type!, content } : undefined;
}

function typeOf(head: Buffer): string | undefined {
  const text = head.toString("latin1");
  if (text.startsWith("GIF8")) return "image/gif";
  if (text.startsWith("ftypavif", 4)) return "image/avif";
  const isSvg = /<svg[\s>]/.test(text.replaceAll("\0", "")) && !/<html/i.test(text);
  return pictureTypeOf(head) ?? (isSvg ? "image/svg+xml" : undefined);
}

/** The PDF library inflates a picture in a callback, where a damaged one would end the thread. */
function isWholePng(bytes: Buffer): boolean {
  const data: Buffer[] = [];
  for (let at = 8; at + 12 <= bytes.length; at += 12 + bytes.readUInt32BE(at)) {
    const name = bytes.toString("latin1", at + 4, at + 8);
    if (at === 8 && name !== "IHDR") return false;
    if (name === "IDAT") data.push(bytes.subarray(at + 8, at + 8 + bytes.readUInt32BE(at)));
    if (name !== "IEND") continue;
    try {
      return inflateSync(Buffer.concat(data), { maxOutputLength: PIXEL_BYTES_MAX }).length > 0;
    } catch {
      return false; // The caller reports the picture.
    }
  }
  return false;
}

/** True if the segments of a JPEG file lead to a whole frame header, which has the picture's size. */
function hasFrame(bytes: Buffer): boolean {
  for (let at = 2; at + 10 <= bytes.length && bytes[at] === 0xff; at += 2 + bytes.readUInt16BE(at + 2)) {
    if ([0xc0, 0xc1, 0xc2].includes(bytes[at + 1]!)) return true;
  }
  return false;
}
