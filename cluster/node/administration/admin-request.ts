import { parseJson } from "@lockstep/domain/contract/wire/json/parse-json";
import type { AdminRequest, MovedMember, NewMember, RetirementRequest } from "../../client/admin-messages.ts";
import type { EffectFilter } from "../../effects/effect-listing.ts";
import { MEMBER_NUMBER_MAX } from "../../members/member-id.ts";
import { isAddress } from "../../transport/tcp.ts";

const ADDRESS_LENGTH_MAX = 256;

/** Parses a request from foreign text; `undefined` when it is none. */
export function parseAdminRequest(json: string): AdminRequest | undefined {
  let value: unknown;
  try {
    value = parseJson(json);
  } catch {
    return undefined; // The caller answers BAD_REQUEST.
  }
  if (typeof value !== "object" || value === null || !("ask" in value)) return undefined;
  const { ask } = value;
  if (ask === "status" || ask === "members" || ask === "versions" || ask === "stages") {
    return { ask };
  }
  if (ask === "stagesAt" && "position" in value && isCount(value.position)) {
    return { ask, position: value.position };
  }
  if (ask === "resumeEffects") return { ask };
  if ("filter" in value && isEffectFilter(value.filter)) {
    const { filter, reason = "" } = value as { filter: EffectFilter; reason?: unknown };
    if (ask === "effects" || ask === "retryEffects") return { ask, filter };
    if (ask === "abandonEffects" && typeof reason === "string") return { ask, filter, reason };
  }
  if ("keyringId" in value && isCount(value.keyringId)) {
    const { keyringId, page } = value as { keyringId: number; page?: unknown };
    if (ask === "fetchKeyring" && page === undefined) return { ask, keyringId };
    const isPage = page === 0 || isCount(page);
    if ((ask === "fetchKeyring" || ask === "compareKeyring") && isPage) return { ask, keyringId, page };
  }
  if ("isAccepted" in value && typeof value.isAccepted === "boolean") {
    const { isAccepted, unusedDays } = value as { isAccepted: boolean; unusedDays?: unknown };
    if (ask === "giveUpKeys") return { ask, isAccepted };
    if (ask === "expireKeys" && isCount(unusedDays)) return { ask, unusedDays, isAccepted };
  }
  if (ask === "storeKeyring" && "keyring" in value && typeof value.keyring === "string") {
    return { ask, keyring: value.keyring };
  }
  if (ask === "stateHash") {
    if (!("bytesMax" in value)) return { ask };
    return isCount(value.bytesMax) ? { ask, bytesMax: value.bytesMax } : undefined;
  }
  if (ask === "snapshot") {
    if (!("position" in value)) return { ask };
    return isCount(value.position) ? { ask, position: value.position } : undefined;
  }
  if (ask === "addMember" && "member" in value && isNewMember(value.member)) {
    return { ask, member: value.member };
  }
  if (ask === "moveMember" && "member" in value && isMovedMember(value.member)) {
    return { ask, member: value.member };
  }
  if ((ask === "promoteMember" || ask === "removeMember") && "nodeId" in value && isCount(value.nodeId)) {
    return { ask, nodeId: value.nodeId };
  }
  if (ask === "transferLeader") {
    if (!("nodeId" in value)) return { ask };
    return isCount(value.nodeId) ? { ask, nodeId: value.nodeId } : undefined;
  }
  if (ask === "skip" && "position" in value && isCount(value.position)) {
    return { ask, position: value.position };
  }
  if (ask === "removeService" && "service" in value && typeof value.service === "string") {
    return { ask, service: value.service };
  }
  if (ask === "retireVersion") {
    const { service, version, cut } = value as Partial<RetirementRequest>;
    if (typeof service !== "string" || !(version === 0 || isCount(version))) return undefined;
    if (cut === undefined) return { ask, service, version };
    return isCount(cut?.index) && isCount(cut.position) ? { ask, service, version, cut } : undefined;
  }
  if (ask === "activateVersion" && "version" in value && isCount(value.version)) {
    if (value.version >= 2 ** 32) return undefined;
    const { version } = value;
    if (!("service" in value)) return { ask, version };
    return typeof value.service === "string" ? { ask, version, service: value.service } : undefined;
  }
  return undefined;
}

/** Checks the addresses of a new member: all members will dial them, so none may be malformed. */
function isNewMember(value: unknown): value is NewMember {
  if (typeof value !== "object" || value === null) return false;
  const { nodeId, peerAddress, clientAddress, gatewayUrl = "http://localhost" } = value as Partial<NewMember>;
  if (!isCount(nodeId) || nodeId > MEMBER_NUMBER_MAX) return false;
  return isPlace(peerAddress) && isPlace(clientAddress) && isUrl(gatewayUrl);
}

function isMovedMember(value: unknown): value is MovedMember {
  if (typeof value !== "object" || value === null) return false;
  const { nodeId, peerAddress, clientAddress, gatewayUrl } = value as Partial<NewMember>;
  const given = [peerAddress, clientAddress, gatewayUrl].filter((place) => place !== undefined);
  if (given.length === 0 || !isCount(nodeId) || nodeId > MEMBER_NUMBER_MAX) return false;
  const isGood = (place: string | undefined): boolean => place === undefined || isPlace(place);
  return isGood(peerAddress) && isGood(clientAddress) && (gatewayUrl === undefined || isUrl(gatewayUrl));
}

function isEffectFilter(value: unknown): value is EffectFilter {
  if (typeof value !== "object" || value === null) return false;
  const { id = 1, kind = "", isUnknown = true, afterId = 1 } = value as Record<string, unknown>;
  return isCount(id) && typeof kind === "string" && isUnknown === true && isCount(afterId);
}

function isPlace(value: unknown): boolean {
  return typeof value === "string" && value.length <= ADDRESS_LENGTH_MAX && isAddress(value);
}

function isUrl(value: unknown): boolean {
  if (typeof value !== "string" || value.length > ADDRESS_LENGTH_MAX || !URL.canParse(value)) return false;
  return /^https?:$/.test(new URL(value).protocol); // "localhost:8080" is a URL, too.
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) > 0;
}
