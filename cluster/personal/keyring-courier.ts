import { createCipheriv, createDecipheriv, createHmac, randomBytes } from "node:crypto";
import type { AdminReply, AdminRequest } from "../client/admin-messages.ts";
import { ClusterClient } from "../client/cluster-client.ts";
import { nodeWorld } from "../client/node-world.ts";
import { TcpDialer } from "../transport/tcp.ts";
import { HEADER_BYTES, PAGE_BYTES } from "./keyring-format.ts";
import type { KeyringPeers } from "./keyring-repair.ts";

const TIMEOUT_MS = 10_000;
const NONCE_BYTES = 12;
const TAG_BYTES = 16;

interface KeyringCourierOptions {
  readonly clusterId: number;
  /** The secret of clients, which all members share. */
  readonly secret: Uint8Array;
  /** Returns the address of a member's native port. */
  readonly addressOf: (nodeId: number) => string;
}

/** Carries keyrings over the members' native ports. These have no TLS, so a keyring travels encrypted. */
export class KeyringCourier implements KeyringPeers {
  private readonly key: Buffer;
  private readonly clients = new Set<ClusterClient>();

  constructor(private readonly options: KeyringCourierOptions) {
    this.key = createHmac("sha256", options.secret).update("keyring").digest();
  }

  async fetch(nodeId: number, keyringId: number, page: number): Promise<Buffer> {
    const reply = await this.ask(nodeId, { ask: "fetchKeyring", keyringId, page });
    const bytes = this.unwrap((reply as { readonly keyring: string }).keyring);
    if ("page" in reply) return bytes;
    // A build of version 4 sends the whole file.
    const at = HEADER_BYTES + page * PAGE_BYTES;
    return Buffer.concat([bytes.subarray(0, HEADER_BYTES), bytes.subarray(at, at + PAGE_BYTES)]);
  }

  async checksums(nodeId: number, keyringId: number, page: number): Promise<readonly number[]> {
    const reply = await this.ask(nodeId, { ask: "compareKeyring", keyringId, page });
    return (reply as { readonly checksums: readonly number[] }).checksums;
  }

  async give(nodeId: number, bytes: Buffer): Promise<void> {
    await this.ask(nodeId, { ask: "storeKeyring", keyring: this.wrap(bytes) });
  }

  wrap(bytes: Buffer): string {
    const nonce = randomBytes(NONCE_BYTES);
    const cipher = createCipheriv("aes-256-gcm", this.key, nonce);
    return Buffer.concat([nonce, cipher.update(bytes), cipher.final(), cipher.getAuthTag()]).toString(
      "base64",
    );
  }

  /** @throws an error if the text was changed, or wrapped with another secret */
  unwrap(text: string): Buffer {
    const bytes = Buffer.from(text, "base64");
    const decipher = createDecipheriv("aes-256-gcm", this.key, bytes.subarray(0, NONCE_BYTES));
    decipher.setAuthTag(bytes.subarray(-TAG_BYTES));
    return Buffer.concat([decipher.update(bytes.subarray(NONCE_BYTES, -TAG_BYTES)), decipher.final()]);
  }

  stop(): void {
    for (const client of this.clients) client.stop();
  }

  private async ask(nodeId: number, request: AdminRequest): Promise<AdminReply> {
    const { clusterId, secret, addressOf } = this.options;
    const client = new ClusterClient({
      dialer: new TcpDialer(),
      endpoints: [addressOf(nodeId)],
      clusterId,
      secret,
      owner: { principalId: 0, roles: 0 },
      world: nodeWorld,
      sessionWhenNeeded: true,
    });
    this.clients.add(client);
    try {
      const reply = await client.ask(request, "near", TIMEOUT_MS);
      if ("error" in reply) throw new Error(reply.error.message);
      return reply;
    } finally {
      this.clients.delete(client);
      client.stop();
    }
  }
}
