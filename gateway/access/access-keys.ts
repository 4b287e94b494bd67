import { randomBytes } from "node:crypto";
import { Role } from "@lockstep/domain/contract/context";
import { ContractError } from "@lockstep/domain/contract/errors/contract-error";
import type { FastifyPluginAsync } from "fastify";
import { masksByName } from "@lockstep/domain/contract/wire/json/set-names";
import type { GatewayCluster, Reply } from "../requests/gateway-cluster.ts";
import { objectOf, type RouteReply, valueOf } from "../documentation/route-replies.ts";
import { LINEARIZABLE } from "../requests/request-options.ts";
import type { ReadOptions } from "../requests/requests.ts";
import type { Principal } from "./authenticator.ts";
import { type BrowserSession, GATEWAY, isSessionId } from "./browser-sessions.ts";
import { KeyLimits, type KeyRight, type LimitedCaller, type StoredLimits } from "./key-limits.ts";
import type { KeySource, StoredKey } from "./key-cache.ts";
import { storedPublicKey } from "./public-keys.ts";
import { redirectToLeader } from "../http/leader-redirect.ts";
import { Problem, RejectedError } from "../problem.ts";
import type { Requirement } from "./route-access.ts";
import type { SecretBox } from "./secret-box.ts";
import { signatureKey } from "./signed-write.ts";

/** Names in the contract of the access service on which the gateway relies. */
const FIND_QUERY = "access.api-key";
const CREATE_COMMAND = "access.create-api-key";
const LIMIT_COMMAND = "access.limit-api-key";
const REVOKE_COMMAND = "access.revoke-api-key";
const CHANNEL = "access.access";
const SESSION_QUERY = "access.browser-session";
const UNKNOWN: readonly string[] = ["UNKNOWN_API_KEY", "UNKNOWN_BROWSER_SESSION"];

const isUnknown = (error: unknown): boolean => error instanceof RejectedError && UNKNOWN.includes(error.code);

/**
 * Reads keys from the cluster's own state: they are queried at their first use, and dropped when an event reports a
 * change. The session of a browser is a key, too.
 */
export function accessKeySource(cluster: GatewayCluster): KeySource {
  const { catalog, hub } = cluster;
  const channel = catalog.channel(CHANNEL)!;
  return {
    async find(keyId) {
      const read = { consistency: "local", minPosition: hub.cursorOf(channel).position } as const;
      try {
        const ask = (options: ReadOptions): Promise<Reply> =>
          isSessionId(keyId)
            ? cluster.query(GATEWAY, SESSION_QUERY, { sessionId: keyId }, options)
            : cluster.query(GATEWAY, FIND_QUERY, { keyId }, options);
        // A key that was made at another node a moment ago may be missing here, and a client gives up on an unknown key.
        const { body } = await ask(read).catch((error: unknown) => {
          if (isUnknown(error)) return ask(LINEARIZABLE);
          throw error;
        });
        return isSessionId(keyId)
          ? keyOfSession(body as unknown as BrowserSession, cluster)
          : storedKey(body as unknown as ApiKeyDetails, cluster);
      } catch (error) {
        if (isUnknown(error)) return undefined;
        if (error instanceof ContractError) return undefined; // The text is too long, or cannot be a key.
        throw error;
      }
    },
    onChange(listener) {
      hub.tap(channel, {
        onEvent(event, view, offset) {
          const { keyId, sessionId = "", principalId } = event.toJson(view, offset);
          const changed = keyId ?? sessionId;
          // A principal's change may concern any of its keys, and sessions can end together.
          if (changed === "") listener(undefined, Number(principalId));
          else listener(String(changed));
        },
        onGap: () => listener(),
      });
    },
  };
}

/**
 * Adds `POST /keys {principalId, keyId?, …limits}`: makes a key and returns its secret, once. The log has only the
 * sealed secret; the service decides which principals may create keys. With `publicKey`, the client signs with a key
 * that it alone has, and there is no secret.
 */
export const keyRoute: FastifyPluginAsync<{ readonly secretBox: SecretBox }> = async (app, { secretBox }) => {
  const { cluster } = app;
  const createKey = keyFactory(cluster, secretBox);
  app.post("/keys", {
    schema: KEY_ROUTE_SCHEMA,
    config: { access: KEY_MAKERS },
    onRequest: redirectToLeader(cluster.requests),
    handler: async (request) => {
      const wanted = request.body as KeyRequest;
      return createKey(makerOf(request.principal!, wanted), wanted, signatureKey(request));
    },
  });
};

/** Makes an API key in the name of an operator. @param signature from `signatureKey` */
export type KeyFactory = (
  maker: LimitedCaller,
  wanted: KeyRequest,
  signature: string | undefined,
) => Promise<{ readonly keyId: string; readonly secret?: string }>;

/** What a `KeyFactory` returns, in OpenAPI. */
export const CREATED_KEY: RouteReply = objectOf(
  { keyId: valueOf("string", "public name of the key") },
  { secret: valueOf("string", "secret with which requests are signed; absent for a key with a `publicKey`") },
);

declare module "fastify" {
  interface FastifyInstance {
    /** Undefined if the application has no access service. */
    createKey: KeyFactory | undefined;
  }
}

export function keyFactory(cluster: GatewayCluster, secretBox: SecretBox): KeyFactory {
  return async (maker, wanted, signature) => {
    const { principalId, keyId = `key-${randomBytes(8).toString("hex")}`, publicKey, ...limits } = wanted;
    const secret = publicKey === undefined ? randomBytes(SECRET_BYTES).toString("hex") : undefined;
    const proof = secret === undefined ? storedPublicKey(publicKey!) : Buffer.from(secret);
    const sealed = Buffer.from(secretBox.seal(keyId, proof));
    const encryptedSecret = sealed.toString("base64");
    const newKey = { principalId, keyId, encryptedSecret };
    // A copy of the request must not make another key: with its signature as idempotency key, a new secret is a
    // conflict.
    await cluster.send(maker, CREATE_COMMAND, newKey, signature);
    if (Object.keys(limits).length > 0) {
      try {
        await cluster.send(maker, LIMIT_COMMAND, { keyId, ...limits });
      } catch (error) {
        await cluster.send(maker, REVOKE_COMMAND, { keyId });
        throw error;
      }
    }
    return { keyId, ...(secret === undefined ? {} : { secret }) }; // Only now can a program use the key, so it never had more rights.
  };
}

const KEY_MAKERS: Requirement = {
  roles: Role.Operator,
  right: "operate",
  refusal: "Only operators may create keys.",
  // `makerOf` checks the further ones.
  accountOf: ({ body }) => parseInt(String((body as KeyRequest | null | undefined)?.accounts), 10),
};

/**
 * Returns the caller in whose name a key is made. A key with limits may make only keys that can do no more than itself.
 *
 * @throws Problem
 */
function makerOf(principal: Principal, wanted: KeyRequest): LimitedCaller {
  const { principalId, limits } = principal;
  if (limits === undefined) return principal;
  const { publicKey, rights = [], accounts = "", addresses = "", expiresAtUs } = wanted;
  if (publicKey !== undefined) {
    // The new key has no limits until the second command, and its owner could sign with it meanwhile.
    throw new Problem("FORBIDDEN", "A key with limits may not create a key with a publicKey.");
  }
  const expiry = typeof expiresAtUs === "number" ? expiresAtUs : undefined;
  const field = limits.exceededBy({ rights, accounts, addresses, expiresAtUs: expiry });
  if (field === undefined) return { principalId, roles: limits.roles };
  const unit = field === "expiresAtUs" ? ", in microseconds since 1970," : "";
  const detail = `The new key could do more than this one: give ${field}${unit} within those of this key.`;
  throw new Problem("FORBIDDEN", detail, { field });
}

interface KeyRequest {
  readonly principalId: number;
  readonly keyId?: string;
  readonly publicKey?: string;
  readonly rights?: readonly KeyRight[];
  readonly accounts?: string;
  readonly addresses?: string;
  readonly expiresAtUs?: number | string;
}

const KEY_ROUTE_SCHEMA = {
  tags: ["access"],
  operationId: "access-make-key",
  summary: "make-key",
  description: "Creates an API key and returns its secret, once.",
  reply: CREATED_KEY,
  body: {
    type: "object",
    properties: {
      principalId: {
        type: "integer",
        minimum: 1,
        maximum: 4_294_967_295,
        description: "the principal that the key is for",
      },
      keyId: {
        type: "string",
        minLength: 1,
        maxLength: 40,
        pattern: "^[!-~]+$",
        description: "public name; generated when absent",
      },
      publicKey: {
        type: "string",
        maxLength: 2_000,
        description:
          "RSA or Ed25519 public key in PEM that verifies the client's signatures; a secret is generated when absent",
      },
      rights: {
        type: "array",
        minItems: 1,
        items: { enum: ["read", "trade", "moveMoney", "operate"] },
        description: "requests that the key may send; all when absent",
      },
      accounts: {
        type: "string",
        description: "accounts that the key may use, such as 1 4; all when absent",
      },
      addresses: {
        type: "string",
        description: "addresses and networks from which the key is accepted; all when absent",
      },
      expiresAtUs: { description: "time at which the key is revoked, such as 2027-01-31; never when absent" },
    },
    required: ["principalId"],
    additionalProperties: false,
  },
};

/** JSON form of a key in the access contract. */
interface ApiKeyDetails extends StoredLimits {
  readonly principalId: number;
  readonly roles: readonly string[];
  readonly isEnabled: boolean;
  readonly isRevoked: boolean;
  readonly encryptedSecret: string;
}

function storedKey(details: ApiKeyDetails, cluster: GatewayCluster): StoredKey | undefined {
  if (!details.isEnabled || details.isRevoked) return undefined;
  const { principalId, rights, accounts, addresses, expiresAtUs = 0 } = details;
  const roles = bitsOf(details.roles, cluster);
  const sealedSecret = Buffer.from(details.encryptedSecret, "base64");
  const isUnlimited = rights.length === 0 && accounts === "" && addresses === "" && expiresAtUs === 0;
  if (isUnlimited) return { principalId, roles, sealedSecret };
  const limits = new KeyLimits(roles, details);
  return {
    principalId,
    roles: limits.may("operate") ? roles : roles & ~Role.Operator,
    limits,
    sealedSecret,
  };
}

/** @returns nothing for a guest, whose identity has no principal */
function keyOfSession(
  { principalId, roles }: BrowserSession,
  cluster: GatewayCluster,
): StoredKey | undefined {
  if (principalId === 0 || roles.length === 0) return undefined;
  return { principalId, roles: bitsOf(roles, cluster), sealedSecret: undefined };
}

/** Reads the roles of a reply, which has them by the application's names. */
function bitsOf(roles: readonly string[], { catalog }: GatewayCluster): number {
  const masks = masksByName(catalog.protocol("access")!.contract.sets["Roles"]!);
  return roles.reduce((bits, name) => bits | (masks.get(name) ?? 0), 0);
}

const SECRET_BYTES = 32;
