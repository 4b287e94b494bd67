import { createHmac } from "node:crypto";
import { viewOf } from "@lockstep/domain/contract/codec/layout";
import { storedBytesMax } from "@lockstep/domain/contract/values/personal";
import { RefusalCode } from "../client-protocol/frame.ts";
import { limits } from "../limits.ts";
import {
  COMMAND_HEADER_BYTES,
  CommandFlag,
  commandHeaderBytes,
  RUN_HEADER_BYTES,
} from "../log/batches/batch.ts";
import type { NodeCore } from "../node/node-parts.ts";
import { encodeAddKey } from "../state-machine/system-messages.ts";
import type { Keyring } from "./keyring.ts";
import type { PersonalData } from "./personal-data.ts";
import { encrypted, type Owner } from "./personal-texts.ts";
import { encryptText } from "./tokens.ts";

/** Reason why a run is not sequenced. */
export interface RunRefusal {
  readonly code: RefusalCode;
  readonly reason: string;
  readonly badIndex?: number;
}

const CONTENT_HASH_OFFSET = COMMAND_HEADER_BYTES + 16;

/** Ends the encryption of a run early. */
class Interruption extends Error {
  /** @param refusal undefined if the run waits */
  constructor(readonly refusal?: RunRefusal) {
    super(refusal?.reason);
  }
}

/**
 * Encrypts the personal fields of a run on the leader, before a byte of it is kept. A new person gets the next key by a command
 * of the cluster that precedes the run in the log, so a token never commits without its key.
 */
export class RunEncryption {
  /** Keys whose commands are not applied yet, by owner. */
  private readonly pending = new Map<string, number>();
  private lastNumber = 0;
  /** Term and number of dropped batches for which `pending` holds, and the index from which the table is complete. */
  private epoch = "";
  private fromIndex = 0;

  constructor(
    private readonly data: PersonalData,
    private readonly core: Pick<NodeCore, "raft" | "applier" | "builder">,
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
        if (this.data.lacksKeysFor(view, at + header)) throw this.withoutKeyring();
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
    const invalid = (reason: string): Error =>
      new Interruption({ code: RefusalCode.Invalid, reason, badIndex });
    const plain = command.subarray(header);
    const schemaId = viewOf(plain).getUint16(4, true);
    const keys: Uint8Array[] = [];
    const message = this.data.messages.rewrite(plain, (found) => {
      const { path, field, text } = found;
      // The codec allows for the longer token.
      const bytes = Buffer.byteLength(text);
      if (bytes > field.bytesMax) throw invalid(`${path} has ${bytes} bytes, more than ${field.bytesMax}`);
      this.awaitTable();
      const encrypt = (value: string, owner: Owner): string => {
        const keyring = this.data.keeper.forWriting();
        if (keyring === undefined) throw this.withoutKeyring();
        const number = this.data.numberOf(owner) ?? this.assign(owner, keyring);
        if (number === undefined) {
          throw invalid(`${path}: all ${limits.personalKeysMax} personal keys are used`);
        }
        keys.push(keyring.key(number)!);
        return encryptText(value, number, keys.at(-1)!);
      };
      const onToken = (): never => {
        throw invalid(`${path} must not contain a token of personal data`);
      };
      const stored = encrypted(found, schemaId, this.data.versionOf, { encrypt, onToken });
      if (Buffer.byteLength(stored) <= storedBytesMax(field)) return stored;
      throw invalid(`${path} has too many personal members`);
    });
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
      const contentHash = made.subarray(CONTENT_HASH_OFFSET, CONTENT_HASH_OFFSET + 16);
      const keyed = createHmac("sha256", Buffer.concat(keys)).update(contentHash).digest();
      contentHash.set(keyed.subarray(0, contentHash.length));
    }
    return made;
  }

  /** Waits until the table has the keys that earlier leaders assigned, and those that this one has forgotten. */
  private awaitTable(): void {
    const { raft, applier, builder } = this.core;
    const epoch = `${raft.term} ${builder.dropCount}`;
    if (epoch !== this.epoch) {
      this.epoch = epoch;
      this.fromIndex = raft.lastIndex;
      this.pending.clear();
      this.lastNumber = 0;
    }
    if (applier.machine.appliedIndex < this.fromIndex) throw new Interruption();
    for (const [owner, number] of this.pending) {
      if (number > applier.machine.keys.count) break;
      this.pending.delete(owner);
    }
  }

  /** @returns undefined if there is no number left */
  private assign(owner: Owner, keyring: Keyring): number | undefined {
    const id = JSON.stringify(owner);
    if (this.pending.has(id)) return this.pending.get(id);
    const { applier, builder } = this.core;
    const number = Math.max(this.lastNumber, applier.machine.keys.count, keyring.storedCount) + 1;
    if (number > limits.personalKeysMax) return undefined;
    const stored = "name" in owner ? owner.name : encryptText(owner.text, number, keyring.key(number)!);
    builder.addOwn(encodeAddKey({ keyringId: keyring.id, number, owner: stored }));
    this.pending.set(id, number);
    this.lastNumber = number;
    return number;
  }

  private withoutKeyring(): Interruption {
    const reason = this.data.keeper.failure;
    return new Interruption(reason === undefined ? undefined : { code: RefusalCode.Late, reason });
  }
}
