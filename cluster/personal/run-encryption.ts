import { createHmac } from "node:crypto";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import { storedBytesMax } from "@lockstep/domain/contract/values/personal";
import { RefusalCode } from "../client-protocol/frame.ts";
import { limits } from "../limits.ts";
import {
  COMMAND_HEADER_BYTES,
  CommandFlag,
  commandHeaderBytes,
  RUN_HEADER_BYTES,
} from "../log/batches/batch.ts";
import { encodeNoKey } from "../state-machine/system-messages.ts";
import type { KeyAssignment, KeyUser } from "./key-assignment.ts";
import type { PersonalData } from "./personal-data.ts";
import { encrypted, type Owner } from "./personal-texts.ts";
import { CONTENT_HASH_BYTES, CONTENT_HASH_OFFSET, contentHashOf, isRetry } from "./retries.ts";
import { encryptText } from "./tokens.ts";

/** Reason why a run is not sequenced. */
export interface RunRefusal {
  readonly code: RefusalCode;
  readonly reason: string;
  readonly badIndex?: number;
}

interface CommandFacts {
  readonly user: KeyUser;
  /** True if the service will reject the command for its sender's roles. */
  readonly isForbidden: boolean;
  /** Gets the key of each text, with its number. */
  readonly keys: [number: number, key: Uint8Array][];
  readonly invalid: (reason: string) => Error;
}

/** Ends the encryption of a run early. */
class Interruption extends Error {
  /** @param refusal undefined if the run waits */
  constructor(readonly refusal?: RunRefusal) {
    super(refusal?.reason);
  }
}

/** Ends the encryption of a command that needs a new key, and gets none. */
class NoKey extends Error {}

/** Encrypts the personal fields of a run on the leader, before a byte of it is kept. */
export class RunEncryption {
  constructor(
    private readonly data: PersonalData,
    private readonly assignment: KeyAssignment,
  ) {}

  /** Bit `schemaId % 32` is set for each contract with personal fields. */
  get schemas(): number {
    return this.data.messages.schemas;
  }

  /** @param run a valid run @returns the run to sequence, a refusal, or undefined if it has to wait */
  encrypt(run: Uint8Array): Uint8Array | RunRefusal | undefined {
    const view = viewOf(run);
    const pieces: Uint8Array[] = [];
    let copied = 0;
    try {
      for (let at = RUN_HEADER_BYTES, index = 0; at < run.length; index++) {
        const end = at + view.getUint16(at, true) * 8;
        const header = commandHeaderBytes(run[at + 2]);
        if (this.data.keeper.isLacking && this.data.messages.isRevealing(view, at + header)) {
          throw this.withoutKeyring();
        }
        if (this.data.messages.isMarked(view, at + header)) {
          pieces.push(run.subarray(copied, at), this.encryptCommand(run.subarray(at, end), header, index));
          copied = end;
        }
        at = end;
      }
    } catch (error) {
      if (error instanceof Interruption) return error.refusal;
      throw error;
    }
    if (copied === 0) return run;
    const whole = Buffer.concat([...pieces, run.subarray(copied)]);
    whole.writeUInt32LE(whole.length);
    return whole;
  }

  private encryptCommand(command: Uint8Array, header: number, badIndex: number): Uint8Array {
    const { messages } = this.data;
    const invalid = (reason: string): Error =>
      new Interruption({ code: RefusalCode.Invalid, reason, badIndex });
    const plain = command.subarray(header);
    const schemaId = viewOf(plain).getUint16(4, true);
    const user = { principalId: viewOf(command).getUint32(4, true), roles: command[3], schemaId };
    const isForbidden = !messages.allows(viewOf(plain), user.roles);
    /** Keys in the order of the texts. Without them, nothing that stays of the command may depend on its texts. */
    let keys: CommandFacts["keys"] | undefined = this.isAnswered(command, header) ? undefined : [];
    let message: Uint8Array;
    try {
      message = keys ? this.encryptMessage(plain, { user, isForbidden, keys, invalid }) : encodeNoKey();
    } catch (error) {
      if (!(error instanceof NoKey)) throw error;
      if (!isForbidden && !this.assignment.notesUses) {
        throw invalid("there is no room for another personal key of this principal");
      }
      // The log answers it, so the other commands of the run go on.
      message = isForbidden ? messages.rewrite(plain, () => "") : encodeNoKey();
      keys = undefined;
    }
    if (message === plain) return command;
    const made = new Uint8Array((header + message.length + 7) & ~7);
    if (made.length > limits.commandBytesMax) {
      throw invalid(
        `with encrypted personal fields, the command exceeds the limit of ${limits.commandBytesMax} bytes`,
      );
    }
    made.set(command.subarray(0, header));
    made.set(message, header);
    viewOf(made).setUint16(0, made.length / 8, true);
    if (header > COMMAND_HEADER_BYTES && (made[2] & CommandFlag.Sequence) === 0) {
      // A hash of the plain command would confirm a guessed name after the erasure.
      made.set(this.contentHash(command, header, message, keys), CONTENT_HASH_OFFSET);
    }
    return made;
  }

  /** @throws Interruption */
  private isAnswered(command: Uint8Array, header: number): boolean {
    const { data, assignment } = this;
    const { once, knowsRetries } = data.machine();
    if (!knowsRetries || !data.isUsed || header === COMMAND_HEADER_BYTES) return false;
    if (data.messages.textsOf(command.subarray(header)).length === 0) return false;
    if (!assignment.isReady()) throw new Interruption();
    return !data.keeper.isLacking && isRetry(data, once, command, header);
  }

  private contentHash(
    command: Uint8Array,
    header: number,
    message: Uint8Array,
    keys: CommandFacts["keys"] | undefined,
  ): Uint8Array {
    if (keys !== undefined && this.data.machine().knowsRetries) {
      const byNumber = new Map(keys);
      return contentHashOf(this.data, command, header, [...byNumber.keys()], (each) => byNumber.get(each)!);
    }
    const given = command.subarray(CONTENT_HASH_OFFSET, CONTENT_HASH_OFFSET + CONTENT_HASH_BYTES);
    return createHmac("sha256", Buffer.concat(keys?.map(([, key]) => key) ?? []))
      .update(keys ? given : message)
      .digest()
      .subarray(0, CONTENT_HASH_BYTES);
  }

  /**
   * A forbidden command gets no new key. It does get those that exist, because it may repeat one that was applied before the
   * caller's rights changed, and then needs the same bytes.
   *
   * @throws NoKey, Interruption
   */
  private encryptMessage(plain: Uint8Array, { user, isForbidden, keys, invalid }: CommandFacts): Uint8Array {
    const { assignment, data } = this;
    const announced = new Set<number>();
    const encrypt = (value: string, owner: Owner): string => {
      if (data.keeper.isLacking) throw this.withoutKeyring();
      const known = assignment.find(owner);
      if (known === undefined && isForbidden) throw new NoKey();
      const keyring = data.keeper.forWriting();
      if (keyring === undefined) throw this.withoutKeyring();
      const number = known ?? assignment.assign(owner, keyring, user);
      if (number === undefined) throw new NoKey();
      if (known !== undefined && !isForbidden && !announced.has(number)) assignment.noteUse(number, user);
      announced.add(number);
      const key = keyring.key(number)!;
      keys.push([number, key]);
      return encryptText(value, number, key);
    };
    const hasKey = (owner: Owner): boolean => {
      if (data.keeper.isLacking) throw this.withoutKeyring();
      return assignment.find(owner) !== undefined;
    };
    const beforeEncryption = data.beforeEncryptionOf(user.schemaId, (error) => {
      throw invalid(`beforeEncryption has failed: ${String(error)}`);
    });
    return data.messages.rewrite(plain, (found) => {
      const { path, field, text } = found;
      // The codec allows for the longer token.
      const bytes = Buffer.byteLength(text);
      if (bytes > field.bytesMax) throw invalid(`${path} has ${bytes} bytes, more than ${field.bytesMax}`);
      if (!assignment.isReady()) throw new Interruption();
      const onToken = (): never => {
        throw invalid(`${path} must not contain a token of personal data`);
      };
      const stored = encrypted(found, user.schemaId, data.versionOf, {
        encrypt,
        onToken,
        beforeEncryption,
        hasKey,
      });
      if (Buffer.byteLength(stored) <= storedBytesMax(field)) return stored;
      throw invalid(`${path} has too many personal members`);
    });
  }

  private withoutKeyring(): Interruption {
    const reason = this.data.keeper.failure;
    return new Interruption(reason === undefined ? undefined : { code: RefusalCode.Late, reason });
  }
}
