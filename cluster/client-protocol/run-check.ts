import { readU53 } from "@lockstep/domain/contract/values/integers";
import {
  COMMAND_HEADER_BYTES,
  CommandFlag,
  commandHeaderBytes,
  MESSAGE_HEADER_BYTES,
  ORDERED_PLACE_BYTES,
  RUN_HEADER_BYTES,
} from "../log/batches/batch.ts";
import { limits } from "../limits.ts";
import { isOpenSession, validateSystemCommand } from "../state-machine/system-messages.ts";

/** @returns the fault; `undefined` when the message is well-formed */
export type ValidateMessage = (view: DataView, offset: number, length: number) => string | undefined;

/** Result of a check. */
export const RunVerdict = {
  Valid: 0,
  /** The command at `badIndex` is malformed; the others may be sent without it. */
  BadCommand: 1,
  /** Lengths or ids contradict each other: no byte of the run can be trusted. */
  BadRun: 2,
} as const;
export type RunVerdict = (typeof RunVerdict)[keyof typeof RunVerdict];

/**
 * Checks a client's run in full, before any of it is sequenced: every replica can apply a run that passes. Foreign
 * bytes end in a verdict, never in an exception. Hot path: no allocation for valid runs.
 */
export class RunCheck {
  /** Reason and command of the last verdict that was not Valid. */
  reason = "";
  badIndex = 0;
  /** Bit `schemaId % 32` is set for each command of the last valid run. */
  schemas = 0;

  /**
   * @param hasClientSessions returns true if the log has activated sequence numbers and short keys
   * @param keepsOrder returns true if it has activated the flag InOrder
   */
  constructor(
    private readonly validate: ValidateMessage,
    private readonly hasClientSessions: () => boolean = () => false,
    private readonly keepsOrder: () => boolean = () => false,
  ) {}

  /**
   * @param offset offset of the run in `view`
   * @param length length of the bytes that hold it
   */
  check(view: DataView, offset: number, length: number): RunVerdict {
    if (length < RUN_HEADER_BYTES + COMMAND_HEADER_BYTES + MESSAGE_HEADER_BYTES) {
      return this.badRun(`a run of ${length} bytes holds no command`);
    }
    const runLength = view.getUint32(offset, true);
    if (runLength !== length) {
      return this.badRun(`the run says ${runLength} bytes, its frame holds ${length}`);
    }
    const count = view.getUint32(offset + 4, true);
    const sessionId = readU53(view, offset + 8);
    const first = readU53(view, offset + 16);
    const acknowledged = readU53(view, offset + 24);
    if (!Number.isSafeInteger(sessionId)) return this.badRun("the session id is not below 2^53");
    if (sessionId !== 0 && (first === 0 || acknowledged >= first || !Number.isSafeInteger(first + count))) {
      return this.badRun(
        `correlation ids are at least 1, below 2^53 and above the acknowledged one: ` +
          `first ${first}, acknowledged ${acknowledged}`,
      );
    }
    if (!Number.isSafeInteger(first)) return this.badRun("the correlation id is not below 2^53");
    const structure = this.checkStructure(view, offset, length, count);
    if (structure !== RunVerdict.Valid) return structure;
    return sessionId === 0
      ? this.checkOpenSession(view, offset, count)
      : this.checkMessages(view, offset, count);
  }

  /** Checks that the commands fill the run exactly: a second pass may then trust every length. */
  private checkStructure(view: DataView, offset: number, length: number, count: number): RunVerdict {
    const end = offset + length;
    let at = offset + RUN_HEADER_BYTES;
    for (let index = 0; index < count; index++) {
      if (end - at < COMMAND_HEADER_BYTES + MESSAGE_HEADER_BYTES) {
        return this.badRun(`the run says ${count} commands, only ${index} fit`);
      }
      const commandLength = view.getUint16(at, true) * 8;
      const headerLength = commandHeaderBytes(view.getUint8(at + 2));
      if (commandLength < headerLength + MESSAGE_HEADER_BYTES || commandLength > end - at) {
        return this.badRun(
          `command ${index} says ${commandLength} bytes, where ${end - at} are left and ` +
            `${headerLength + MESSAGE_HEADER_BYTES} are the least`,
        );
      }
      at += commandLength;
    }
    if (at !== end || count === 0) {
      return this.badRun(`${end - at} bytes follow the last of ${count} commands`);
    }
    return RunVerdict.Valid;
  }

  private checkMessages(view: DataView, offset: number, count: number): RunVerdict {
    let at = offset + RUN_HEADER_BYTES;
    let schemas = 0;
    for (let index = 0; index < count; index++) {
      const length = view.getUint16(at, true) * 8;
      const flags = view.getUint8(at + 2);
      const fault = flags > CommandFlag.IdempotencyKey ? this.faultOfFlags(view, at) : undefined;
      if (fault !== undefined) return this.badCommand(index, fault);
      const header = commandHeaderBytes(flags);
      // The bytes for the order do not count: a message that fits without them fits with them.
      if (length - header + commandHeaderBytes(flags & ~CommandFlag.InOrder) > limits.commandBytesMax) {
        return this.badCommand(
          index,
          `a command of ${length} bytes exceeds the limit of ${limits.commandBytesMax}`,
        );
      }
      const wrong = this.validate(view, at + header, length - header);
      if (wrong !== undefined) return this.badCommand(index, wrong);
      schemas |= 1 << view.getUint16(at + header + 4, true);
      at += length;
    }
    this.schemas = schemas;
    return RunVerdict.Valid;
  }

  private faultOfFlags(view: DataView, at: number): string | undefined {
    const flags = view.getUint8(at + 2);
    const kind = flags ^ CommandFlag.IdempotencyKey;
    const isInOrder = kind === CommandFlag.InOrder || kind === (CommandFlag.InOrder | CommandFlag.Sequence);
    const isKey = kind === CommandFlag.ShortKey || kind === CommandFlag.MediumKey;
    if (!isInOrder && !isKey && kind !== CommandFlag.Sequence) {
      return `command flags ${flags} are not defined`;
    }
    if (!(isInOrder ? this.keepsOrder() : this.hasClientSessions())) {
      return `command flags ${flags} need version ${isInOrder ? 5 : 4} of the service access`;
    }
    if (isKey) return undefined;
    const place = at + (isInOrder ? commandHeaderBytes(flags) - ORDERED_PLACE_BYTES : COMMAND_HEADER_BYTES);
    const sequence = readU53(view, place + 16);
    const acknowledged = readU53(view, place + 24);
    if (!Number.isSafeInteger(sequence) || acknowledged >= sequence) {
      return `a sequence number is below 2^53 and above the acknowledged one: ${sequence}, acknowledged ${acknowledged}`;
    }
    const after = isInOrder ? readU53(view, place + 32) : 0;
    return after < sequence ? undefined : `command ${sequence} cannot follow command ${after}`;
  }

  /**
   * Checks a run of session 0, which is the cluster's own: a client may send one OpenSession in it, and nothing else.
   */
  private checkOpenSession(view: DataView, offset: number, count: number): RunVerdict {
    const at = offset + RUN_HEADER_BYTES;
    const message = at + COMMAND_HEADER_BYTES;
    if (count !== 1 || view.getUint8(at + 2) !== 0 || !isOpenSession(view, message)) {
      return this.badCommand(0, "a run of session 0 is one OpenSession; open a session for other commands");
    }
    const wrong = validateSystemCommand(view, message, view.getUint16(at, true) * 8 - COMMAND_HEADER_BYTES);
    return wrong === undefined ? RunVerdict.Valid : this.badCommand(0, wrong);
  }

  private badRun(reason: string): RunVerdict {
    this.reason = reason;
    this.badIndex = 0;
    return RunVerdict.BadRun;
  }

  private badCommand(index: number, reason: string): RunVerdict {
    this.reason = reason;
    this.badIndex = index;
    return RunVerdict.BadCommand;
  }
}
