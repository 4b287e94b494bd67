import { createCipheriv, createDecipheriv, createHmac, randomBytes } from "node:crypto";
import { brotliCompressSync, brotliDecompressSync, constants } from "node:zlib";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { BackupDamagedError, getIntact, OWNER, SETUP } from "./backup-records.ts";
import type { ListRange, ObjectStore } from "./object-store.ts";

const MAGIC = Buffer.from("LSB1");
const SALT_BYTES = 28;
const HEADER_BYTES = MAGIC.length + SALT_BYTES;
const TAG_BYTES = 16;
/** Each object has a key of its own, so the nonce may be constant, and the number of objects has no limit. */
const NONCE = Buffer.alloc(12);
/** Shrinks a log of orders to a quarter, in the time that the request's signature alone would take to hash all of it. */
const FASTEST = { params: { [constants.BROTLI_PARAM_QUALITY]: 0 } };

/** Compresses objects, and encrypts them with AES-256-GCM. The key depends on the name, so that no object can pass for another. */
export class EncryptedStore implements ObjectStore {
  constructor(
    private readonly store: ObjectStore,
    private readonly secret: string,
  ) {}

  /** @throws BackupDamagedError, CodedError BACKUP_KEY */
  async get(name: string): Promise<Uint8Array | undefined> {
    const bytes = await this.store.get(name);
    if (bytes === undefined) return undefined;
    if (bytes.length < HEADER_BYTES + TAG_BYTES || !MAGIC.equals(bytes.subarray(0, MAGIC.length))) {
      throw new BackupDamagedError(name, "is damaged, or has a format that this build does not know");
    }
    const decipher = createDecipheriv(
      "aes-256-gcm",
      this.keyOf(name, bytes.subarray(0, HEADER_BYTES)),
      NONCE,
    );
    const compressed = decipher
      .setAuthTag(bytes.subarray(-TAG_BYTES))
      .update(bytes.subarray(HEADER_BYTES, -TAG_BYTES));
    try {
      decipher.final();
    } catch {
      // Everybody reads the owner first, so the key is known to be right for all other objects.
      const isRightKey = name !== OWNER || (await getIntact(this, SETUP)) !== undefined;
      if (isRightKey) throw new BackupDamagedError(name, "is damaged");
      throw new CodedError(
        "BACKUP_KEY",
        "the backup was encrypted with another key: check --backup-key-file",
      );
    }
    return brotliDecompressSync(compressed);
  }

  has(name: string): Promise<boolean> {
    return this.store.has(name);
  }

  put(name: string, bytes: Uint8Array): Promise<void> {
    return this.store.put(name, this.encrypt(name, bytes));
  }

  create(name: string, bytes: Uint8Array): Promise<boolean> {
    return this.store.create(name, this.encrypt(name, bytes));
  }

  list(folder: string, range?: ListRange): Promise<string[]> {
    return this.store.list(folder, range);
  }

  remove(names: readonly string[]): Promise<void> {
    return this.store.remove(names);
  }

  private encrypt(name: string, bytes: Uint8Array): Buffer {
    const header = Buffer.concat([MAGIC, randomBytes(SALT_BYTES)]);
    const cipher = createCipheriv("aes-256-gcm", this.keyOf(name, header), NONCE);
    return Buffer.concat([
      header,
      cipher.update(brotliCompressSync(bytes, FASTEST)),
      cipher.final(),
      cipher.getAuthTag(),
    ]);
  }

  private keyOf(name: string, header: Uint8Array): Buffer {
    return createHmac("sha256", this.secret).update(header).update(name).digest();
  }
}
