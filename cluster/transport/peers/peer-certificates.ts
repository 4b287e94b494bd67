import { type FSWatcher, readFileSync, watch } from "node:fs";
import { dirname } from "node:path";
import { X509Certificate } from "node:crypto";
import { createSecureContext } from "node:tls";
import type { Logger } from "../../node/ports.ts";

const SETTLE_MS = 100;
const DAY_MS = 86_400_000;
/** Time before a certificate expires at which the log begins to warn, once a day. */
const EXPIRY_NOTICE_MS = 14 * DAY_MS;

/** Mutual TLS between members: PEM files. */
export interface PeerTlsFiles {
  /** Certificate of this node, with intermediate ones if any. */
  readonly certificatePath: string;
  readonly keyPath: string;
  /**
   * Authority of the members' certificates. It must sign nothing else: a holder of such a certificate is accepted as a
   * member.
   */
  readonly authorityPath: string;
}

export interface PeerCredentials {
  readonly cert: Buffer;
  readonly key: Buffer;
  readonly ca: Buffer;
  readonly minVersion: "TLSv1.3";
}

/** Thrown when the files do not make a usable certificate. */
export class PeerCertificateError extends Error {
  override readonly name = "PeerCertificateError";
  readonly code = "PEER_CERTIFICATE";
}

/** A node's certificate and key, read again when the files change. */
export class PeerCertificates {
  private readonly watchers: FSWatcher[] = [];
  private settling: NodeJS.Timeout | undefined;
  private readonly reminder: NodeJS.Timeout;
  private onChange: (credentials: PeerCredentials) => void = () => {};
  credentials: PeerCredentials;
  /** Expiry of this node's certificate, in milliseconds since 1970. */
  expiresMs: number;
  /** Why the files that are there now cannot be used. */
  problem: string | undefined;

  /** @throws PeerCertificateError */
  constructor(
    private readonly files: PeerTlsFiles,
    private readonly logger: Logger,
  ) {
    this.credentials = read(files);
    this.expiresMs = expiryOf(this.credentials);
    this.warnOfExpiry();
    this.reminder = setInterval(() => this.warnOfExpiry(), DAY_MS);
    this.reminder.unref();
  }

  /** @param onChange called with the credentials for new connections; open connections stay */
  watch(onChange: (credentials: PeerCredentials) => void): void {
    this.onChange = onChange;
    // Watches the directories: files are often replaced, by renaming or through a link, and a watch would stay with the
    // old ones.
    const { certificatePath, keyPath, authorityPath } = this.files;
    for (const directory of new Set([certificatePath, keyPath, authorityPath].map((path) => dirname(path)))) {
      const watcher = watch(directory, { persistent: false }, () => this.settle());
      watcher.on("error", (error) =>
        this.logger.warn({ directory, error: error.message }, "cannot watch certificates"),
      );
      this.watchers.push(watcher);
    }
  }

  /** Reads the files now. If they cannot be used, the node goes on with the credentials it has. */
  reload(): void {
    let credentials: PeerCredentials;
    try {
      credentials = read(this.files);
      this.problem = undefined;
    } catch (error) {
      this.problem = (error as Error).message;
      this.logger.warn(
        { error: (error as Error).message },
        "the new certificate was rejected; keeping the old one",
      );
      return;
    }
    const { cert, key, ca } = this.credentials;
    if (cert.equals(credentials.cert) && key.equals(credentials.key) && ca.equals(credentials.ca)) return;
    this.credentials = credentials;
    this.expiresMs = expiryOf(credentials);
    this.onChange(credentials);
    this.logger.info({ certificatePath: this.files.certificatePath }, "loaded a new certificate");
    this.warnOfExpiry();
  }

  close(): void {
    clearTimeout(this.settling);
    clearInterval(this.reminder);
    for (const watcher of this.watchers) watcher.close();
  }

  /**
   * Warns before the certificate expires: the other members refuse an expired one, and this node sees only closed
   * connections.
   */
  private warnOfExpiry(): void {
    const leftMs = this.expiresMs - Date.now();
    if (leftMs > EXPIRY_NOTICE_MS) return;
    const facts = {
      certificatePath: this.files.certificatePath,
      expiresAt: new Date(this.expiresMs).toISOString(),
    };
    if (leftMs > 0) {
      this.logger.warn(facts, "this node's certificate expires soon: replace the file");
    } else {
      this.logger.error(facts, "this node's certificate has expired, the others refuse it: replace the file");
    }
  }

  /** Waits until the files have settled: certificate and key are replaced one after the other. */
  private settle(): void {
    clearTimeout(this.settling);
    this.settling = setTimeout(() => this.reload(), SETTLE_MS);
    this.settling.unref();
  }
}

function expiryOf({ cert }: PeerCredentials): number {
  return Date.parse(new X509Certificate(cert).validTo);
}

function read({ certificatePath, keyPath, authorityPath }: PeerTlsFiles): PeerCredentials {
  try {
    const credentials: PeerCredentials = {
      cert: readFileSync(certificatePath),
      key: readFileSync(keyPath),
      ca: readFileSync(authorityPath),
      minVersion: "TLSv1.3",
    };
    createSecureContext(credentials);
    return credentials;
  } catch (error) {
    throw new PeerCertificateError(
      `${certificatePath}, ${keyPath} and ${authorityPath} are not a certificate with its key and its authority: ` +
        `${(error as Error).message}`,
      { cause: error },
    );
  }
}
