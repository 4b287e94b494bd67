import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { LogPoint } from "../log/log-store.ts";
import type { ObjectStore } from "./object-store.ts";

/** Names of a backup's small objects, which are JSON. */
export const OWNER = "lockstep-backup";
export const SETUP = "setup";
export const VERIFIED = "verified";

/** Says whose backup it is. Written before anything else. */
export interface BackupOwner {
  /** Random. Cluster ids do not tell clusters apart: most are 1. */
  readonly id: string;
  readonly clusterId: number;
  /** A committed batch, by which members recognise the backup until it has some log. */
  readonly origin: LogPoint;
}

/** What the last leader ran with. */
export interface BackupSetup {
  readonly application: string;
  readonly commit: string;
  /** True if a restore without the history is incomplete. Absent before 0.6.0. */
  readonly hasHistory?: boolean;
  /** Texts of the files beside the nodes' directories, such as secrets, by name. */
  readonly files: Readonly<Record<string, string>>;
}

/** The last test of a restore. It has one of its two fields. */
export interface BackupVerification {
  /** ISO 8601. */
  readonly verifiedAt?: string;
  readonly failure?: VerificationFailure;
}

export interface VerificationFailure {
  /** ISO 8601. */
  readonly failedAt: string;
  readonly problem: string;
  /** The newest base at that time. The leader sends another. */
  readonly baseId: string | undefined;
  /** Names of missing and damaged objects. */
  readonly objects: readonly string[];
}

export class BackupDamagedError extends CodedError {
  constructor(
    readonly object: string,
    readonly fault: string,
  ) {
    super("BACKUP_DAMAGED", `the backup's object ${object} ${fault}`);
  }
}

/** Turns a damaged object into a missing one, and throws other errors on. */
export function unlessDamage(error: unknown): undefined {
  if (error instanceof BackupDamagedError) return undefined;
  throw error;
}

export const encodeRecord = (record: object): Uint8Array => new TextEncoder().encode(JSON.stringify(record));

/** The encryption authenticates a record, so its shape needs no check. */
export const decodeRecord = (bytes: Uint8Array): unknown => JSON.parse(new TextDecoder().decode(bytes));

export async function readRecord<Value>(store: ObjectStore, name: string): Promise<Value | undefined> {
  const bytes = await store.get(name);
  return bytes && (decodeRecord(bytes) as Value);
}

/** @throws BackupDamagedError */
export async function getRequired(store: ObjectStore, name: string): Promise<Uint8Array> {
  const bytes = await store.get(name);
  if (bytes === undefined) throw new BackupDamagedError(name, "is missing");
  return bytes;
}

/** @returns undefined if the object is missing or damaged */
export const getIntact = (store: ObjectStore, name: string): Promise<Uint8Array | undefined> =>
  store.get(name).catch(unlessDamage);

/** @returns undefined if the record is missing or damaged @throws CodedError BACKUP_KEY */
export const readOwner = (store: ObjectStore): Promise<BackupOwner | undefined> =>
  readRecord<BackupOwner>(store, OWNER).catch(unlessDamage);
