import {
  canCompile,
  type CommandEncoder,
  commandEncoder,
  type ReplyDecoder,
  replyDecoder,
} from "./layout-codec.ts";
import type { Layouts } from "./layouts.ts";

export type OnReply = (id: number, position: number, reply: object) => void;

const ITEM_HEADER_BYTES = 16;
const ANSWER_HEADER_BYTES = 24;
/** Kinds and flags of items, as the second word of their headers. */
const NUMBERED_COMMAND = 0x201;
const FORWARD = 0x400;
const SESSION = 5;
const CHUNK_BYTES = 16_384;
const TWO_TO_32 = 4_294_967_296;

/**
 * Encodes frequent commands and decodes their replies, by the layouts that one node has sent. A client loads this module when
 * it needs it. Hot path.
 */
export class BinaryCommands {
  /** Encoders by path, with the length of their items. */
  readonly #commands = new Map<string, { readonly encode: CommandEncoder; readonly length: number }>();
  readonly #replies = new Map<number, ReplyDecoder>();
  #chunk = new DataView(new ArrayBuffer(0));
  #chunkBytes = 0;
  #end = 0;

  /** @returns undefined where all commands have to be JSON */
  static create(): BinaryCommands | undefined {
    return canCompile() ? new BinaryCommands() : undefined;
  }

  learn(path: string, { command, replies }: Layouts): void {
    for (const reply of replies) this.#replies.set(reply.type, replyDecoder(reply));
    if (command === undefined) return;
    this.#commands.set(path, {
      encode: commandEncoder(command),
      length: ITEM_HEADER_BYTES + command.empty.length,
    });
  }

  /** @param id also the command's sequence number @returns undefined if the command needs JSON */
  encode(id: number, path: string, fields: object | undefined): EncodedCommand | undefined {
    const command = this.#commands.get(path);
    if (command === undefined || !fields) return undefined;
    const { length } = command;
    if (this.#end + padded(length) > this.#chunkBytes) {
      this.#chunkBytes = Math.max(CHUNK_BYTES, padded(length));
      this.#chunk = new DataView(new ArrayBuffer(this.#chunkBytes));
      this.#end = 0;
    }
    const view = this.#chunk;
    const at = this.#end;
    this.#end += padded(length);
    if (!command.encode(fields, view, at + ITEM_HEADER_BYTES)) return undefined;
    view.setUint32(at, length, true);
    view.setUint32(at + 4, NUMBERED_COMMAND, true);
    writeU53(view, at + 8, id);
    return new EncodedCommand(view, at);
  }

  /** Reads a binary message of the node, which has only replies whose layouts it has sent. */
  read(frame: ArrayBuffer, onReply: OnReply): void {
    const view = new DataView(frame);
    for (let at = 0, end = frame.byteLength; at < end; at += padded(view.getUint32(at, true))) {
      const message = at + ANSWER_HEADER_BYTES;
      const decode = this.#replies.get(
        view.getUint16(message + 4, true) * 65_536 + view.getUint16(message + 2, true),
      )!;
      onReply(readU53(view, at + 8), readU53(view, at + 16), decode(view, message));
    }
  }
}

/** Command as an item of a binary message (gateway/README.md), in memory that it shares with others. */
export class EncodedCommand {
  readonly view: DataView;
  readonly at: number;

  constructor(view: DataView, at: number) {
    this.view = view;
    this.at = at;
  }

  /** Makes a binary message of commands, behind the item that names their session. */
  frameOf(
    commands: readonly EncodedCommand[],
    session: string,
    acknowledged: number,
    isForwarded: boolean,
  ): ArrayBuffer {
    const name = ITEM_HEADER_BYTES + 8;
    let end = padded(name + session.length);
    const length = commands.reduce((sum, { view, at }) => sum + padded(view.getUint32(at, true)), end);
    const frame = new DataView(new ArrayBuffer(length));
    frame.setUint32(0, name + session.length, true);
    frame.setUint32(4, SESSION, true);
    writeU53(frame, ITEM_HEADER_BYTES, acknowledged);
    for (let at = 0; at < session.length; at++) frame.setUint8(name + at, session.charCodeAt(at));
    for (const { view, at } of commands) {
      const bytes = padded(view.getUint32(at, true));
      for (let word = 0; word < bytes; word += 4) {
        frame.setInt32(end + word, view.getInt32(at + word, true), true);
      }
      if (isForwarded) frame.setUint32(end + 4, NUMBERED_COMMAND | FORWARD, true);
      end += bytes;
    }
    return frame.buffer;
  }
}

function padded(length: number): number {
  return (length + 7) & ~7;
}

function readU53(view: DataView, at: number): number {
  return view.getUint32(at, true) + view.getUint32(at + 4, true) * TWO_TO_32;
}

function writeU53(view: DataView, at: number, value: number): void {
  view.setUint32(at, value, true);
  view.setUint32(at + 4, value / TWO_TO_32, true);
}
