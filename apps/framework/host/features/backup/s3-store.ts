import { createHash } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import {
  DeleteObjectCommand,
  GetObjectCommand,
  HeadObjectCommand,
  ListObjectsV2Command,
  PutObjectCommand,
  S3Client,
  type S3ClientConfig,
  S3ServiceException,
} from "@aws-sdk/client-s3";
import type { ListRange, ObjectStore } from "@lockstep/cluster/backup/object-store";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { S3Address } from "./backup-address.ts";

/** S3's limit. A page may have fewer names although more follow. */
const PAGE_NAMES_MAX = 1_000;
const DELETES_IN_FLIGHT = 16;
/** Limit of a request with its retries and its body. A silent connection is given up much sooner. */
const REQUEST_MS_MAX = 120_000;
const BODY_ATTEMPTS_MAX = 3;
/** How long a request waits for the store. The SDK gives up within a second, and a restore may have hours of work to lose. */
const RETRY_LIMITS = { firstMs: 30_000, laterMs: 300_000, pauseMsMin: 250, pauseMsMax: 5_000 };
const PASSING_STATUSES = [408, 429, 500, 502, 503, 504];

const CLIENT: S3ClientConfig = {
  requestHandler: { connectionTimeout: 3_000, socketTimeout: 5_000 },
  // Many other stores reject AWS's newer checksums. The signature covers the SHA-256 of a write, and the encryption checks reads.
  requestChecksumCalculation: "WHEN_REQUIRED",
  responseChecksumValidation: "WHEN_REQUIRED",
  expectContinueHeader: false,
  followRegionRedirects: true,
};

/** Keeps objects in S3 or a compatible store. The SDK finds the credentials, and retries throttling, 5xx and network errors. */
export class S3Store implements ObjectStore {
  private readonly client: S3Client;
  private hasAnswered = false;
  private isWaiting = false;

  /** @param onWait absent in a node, which reports a failure at once and repeats its round */
  constructor(
    private readonly address: S3Address,
    private readonly onWait?: (reason: string) => void,
  ) {
    const { env } = process;
    const endpoint = address.endpoint ?? (env["AWS_ENDPOINT_URL_S3"] || env["AWS_ENDPOINT_URL"] || undefined);
    // Few other stores have a DNS name for each bucket, and few care about the region.
    const other =
      endpoint === undefined
        ? {}
        : {
            endpoint,
            forcePathStyle: true,
            region: env["AWS_REGION"] || env["AWS_DEFAULT_REGION"] || "us-east-1",
          };
    const { region } = address;
    this.client = new S3Client({ ...CLIENT, ...other, ...(region === undefined ? {} : { region }) });
  }

  get(name: string): Promise<Uint8Array | undefined> {
    return this.withRetries(() => this.download(name)).catch((error: Error) =>
      error.name === "NoSuchKey" ? undefined : this.fail(error),
    );
  }

  has(name: string): Promise<boolean> {
    return this.withRetries(() => this.client.send(new HeadObjectCommand(this.at(name)), inTime())).then(
      () => true,
      (error: Error) => (statusOf(error) === 404 ? false : this.fail(error)),
    );
  }

  async put(name: string, bytes: Uint8Array): Promise<void> {
    await this.withRetries(() => this.write(name, bytes, undefined)).catch(this.fail);
  }

  /** A 409 for a concurrent write leaves open who has won, so it is thrown, and the caller looks again. */
  create(name: string, bytes: Uint8Array): Promise<boolean> {
    return this.write(name, bytes, "*").then(
      () => true,
      (error: Error) => (statusOf(error) === 412 ? false : this.fail(error)),
    );
  }

  async list(folder: string, { after, limit = Infinity }: ListRange = {}): Promise<string[]> {
    const { bucket, prefix } = this.address;
    const names: string[] = [];
    let token: string | undefined;
    do {
      const command = new ListObjectsV2Command({
        Bucket: bucket,
        Prefix: prefix + folder,
        StartAfter: after === undefined || token !== undefined ? undefined : prefix + after,
        ContinuationToken: token,
        MaxKeys: Math.min(PAGE_NAMES_MAX, limit - names.length),
      });
      const page = await this.withRetries(() => this.client.send(command, inTime())).catch(this.fail);
      // Consoles and some stores keep an empty object for a folder.
      for (const { Key } of page.Contents ?? []) {
        if (!Key!.endsWith("/")) names.push(Key!.slice(prefix.length));
      }
      token = page.IsTruncated === true ? page.NextContinuationToken : undefined;
    } while (token !== undefined && names.length < limit);
    return names;
  }

  /** One request each: they are free on S3, and stores disagree about the checksum that DeleteObjects requires. */
  async remove(names: readonly string[]): Promise<void> {
    for (let at = 0; at < names.length; at += DELETES_IN_FLIGHT) {
      const commands = names
        .slice(at, at + DELETES_IN_FLIGHT)
        .map((name) => new DeleteObjectCommand(this.at(name)));
      await Promise.all(commands.map((command) => this.client.send(command, inTime()).catch(this.fail)));
    }
  }

  private async download(name: string): Promise<Uint8Array> {
    for (let attempt = 1; ; attempt++) {
      const { Body } = await this.client.send(new GetObjectCommand(this.at(name)), inTime());
      try {
        return await Body!.transformToByteArray();
      } catch (error) {
        // The SDK's retries end with the headers.
        if (attempt === BODY_ATTEMPTS_MAX) throw error;
      }
    }
  }

  private async withRetries<Result>(request: () => Promise<Result>): Promise<Result> {
    const beganMs = performance.now();
    for (let pauseMs = RETRY_LIMITS.pauseMsMin; ; pauseMs = Math.min(2 * pauseMs, RETRY_LIMITS.pauseMsMax)) {
      try {
        const result = await request();
        [this.hasAnswered, this.isWaiting] = [true, false];
        return result;
      } catch (error) {
        const status = statusOf(error as Error);
        // A server that has never answered is more likely a wrong address than an outage.
        const mayPass = status === undefined ? this.hasAnswered : PASSING_STATUSES.includes(status);
        const isLate =
          performance.now() - beganMs > (this.hasAnswered ? RETRY_LIMITS.laterMs : RETRY_LIMITS.firstMs);
        if (this.onWait === undefined || !mayPass || isLate) throw error;
        if (!this.isWaiting) this.onWait(reasonOf(error as Error));
        this.isWaiting = true;
        await delay(pauseMs);
      }
    }
  }

  private write(name: string, bytes: Uint8Array, ifNoneMatch: string | undefined): Promise<unknown> {
    // A bucket with Object Lock takes no write without a checksum, and this is the one that all stores know.
    const md5 = createHash("md5").update(bytes).digest("base64");
    return this.client.send(
      new PutObjectCommand({ ...this.at(name), Body: bytes, ContentMD5: md5, IfNoneMatch: ifNoneMatch }),
      inTime(),
    );
  }

  private at(name: string): { Bucket: string; Key: string } {
    return { Bucket: this.address.bucket, Key: this.address.prefix + name };
  }

  private readonly fail = (error: NodeJS.ErrnoException): never => {
    const { bucket, prefix } = this.address;
    throw new CodedError("BACKUP_STORE", `s3://${bucket}/${prefix}: ${reasonOf(error)}${adviceFor(error)}`);
  };
}

const inTime = (): { abortSignal: AbortSignal } => ({ abortSignal: AbortSignal.timeout(REQUEST_MS_MAX) });

const statusOf = (error: Error): number | undefined =>
  error instanceof S3ServiceException ? error.$metadata.httpStatusCode : undefined;

function reasonOf(error: NodeJS.ErrnoException): string {
  const status = statusOf(error);
  return status === undefined
    ? error.message || `${error.code}`
    : `${status} ${error.name}: ${error.message}`;
}

function adviceFor({ name, message }: Error): string {
  if (name === "NotImplemented") {
    return "; the store may lack conditional writes: docs/operating/backup-stores.md";
  }
  if (name === "CredentialsProviderError") {
    return "; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or AWS_PROFILE";
  }
  return message === "Region is missing"
    ? "; set AWS_REGION, or add ?endpoint=https://host for a store other than AWS"
    : "";
}
