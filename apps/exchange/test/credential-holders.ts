import type { Credential, EveryRoute } from "./every-route.ts";

const ROLES = ["trader", "marketMaker", "operator", "viewer", "clerk", "usher", "organiser"] as const;
const RIGHTS = ["read", "trade", "moveMoney", "operate"] as const;
export type Right = (typeof RIGHTS)[number];

/** Holder of a credential. One without a role has no valid credential. */
export interface Holder {
  readonly name: string;
  readonly credential: Credential;
  readonly role?: (typeof ROLES)[number];
  readonly principalId?: number;
  readonly isSession?: boolean;
  /** The only right of its key, or another kind of limit. */
  readonly limit?: Right | "account" | "address" | "expiry";
}

/** Makes a holder of each kind of credential: invalid ones, and for each role a key, a session and keys with each limit. */
export async function everyHolder(node: EveryRoute): Promise<Holder[]> {
  const withRoles = await Promise.all(ROLES.map((role) => holdersWith(node, role)));
  return [...(await strangers(node)), ...withRoles.flat()];
}

/** Returns true if a holder must be admitted, false if it must be refused, undefined if the data decides. */
export type Rule = (holder: Holder) => boolean | undefined;

export const has = ({ role, limit }: Holder, right: Right): boolean =>
  role !== undefined && (limit === right || !RIGHTS.includes(limit as Right));
export const needs =
  (roles: readonly string[], right: Right): Rule =>
  (holder) =>
    has(holder, right) && roles.includes(holder.role!) && holder.limit !== "account";

async function strangers(node: EveryRoute): Promise<Holder[]> {
  const principalId = await node.principal("operator");
  const valid = await node.key(principalId);
  const revoked = await node.key(principalId);
  await node.operate("access.revoke-api-key", { keyId: revoked.key });
  const ended = await node.session(principalId);
  await node.operate("access.end-browser-sessions", { principalId });
  const credentials: Record<string, Credential> = {
    "no credential": {},
    "the development key": { headers: { "x-lockstep-key": "dev", "x-mbx-apikey": "dev" } },
    "the development key as a password": { headers: { authorization: `Basic ${btoa(":dev")}` } },
    "a key without a signature": { headers: { "x-lockstep-key": valid.key } },
    "a wrong secret": { key: { ...valid, secret: "guessed" } },
    "a revoked key": { key: revoked },
    "a key for another address": { key: await node.key(principalId, { addresses: "192.0.2.7" }) },
    "an ended session": { headers: { cookie: ended } },
  };
  return Object.entries(credentials).map(([name, credential]) => ({ name, credential }));
}

async function holdersWith(node: EveryRoute, role: (typeof ROLES)[number]): Promise<Holder[]> {
  const principalId = await node.principal(role);
  const limits = {
    ...Object.fromEntries(RIGHTS.map((right) => [right, { rights: [right] }])),
    account: { accounts: "999999" },
    address: { addresses: "10.0.0.0/8 127.0.0.1" },
    expiry: { expiresAtUs: (Date.now() + 86_400_000) * 1_000 },
  };
  const limited = Object.entries(limits).map(async ([limit, fields]) => ({
    name: `${role}'s key, limited by ${limit}`,
    credential: { key: await node.key(principalId, fields) },
    role,
    principalId,
    limit: limit as Right,
  }));
  const cookie = await node.session(principalId);
  return [
    { name: `${role}'s key`, credential: { key: await node.key(principalId) }, role, principalId },
    { name: `${role}'s session`, credential: { headers: { cookie } }, role, principalId, isSession: true },
    ...(await Promise.all(limited)),
  ];
}
