import type { Caller } from "@lockstep/domain/contract/cluster-port";
import { Role } from "@lockstep/domain/contract/context";
import type { SetNaming } from "@lockstep/domain/contract/contract";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { type Protocol, withContract } from "@lockstep/domain/contract/protocol";
import { roleNaming, type Roles } from "@lockstep/domain/contract/roles";
import { DEVELOPER } from "./developer.ts";
import { isOfPackage } from "./versions/package-contracts.ts";

/** A feature or an application. */
export interface WithRoles {
  readonly name: string;
  readonly roles?: Roles;
  readonly protocols?: readonly Protocol[];
}

const released: Roles = Role;

/**
 * Joins the roles of features. Lockstep's own products may share a bit, which then has its name in `Role`.
 *
 * @throws CodedError ROLE_CONFLICT if other features give one bit two names, or one name two bits
 */
export function joinedRoles(features: readonly WithRoles[]): Roles {
  const all = features.flatMap(({ name: feature, roles = {}, protocols = [] }) => {
    const isProduct = protocols.some(({ contract }) => isOfPackage(contract));
    return Object.entries(roles).map(([name, bit]) => ({ feature, isProduct, name, bit }));
  });
  for (const [place, later] of all.entries()) {
    const earlier = all
      .slice(0, place)
      .find(({ name, bit }) => (name === later.name) !== (bit === later.bit));
    if (earlier === undefined || (earlier.isProduct && later.isProduct)) continue;
    const [own, other] = later.isProduct ? [earlier, later] : [later, earlier];
    throw new CodedError(
      "ROLE_CONFLICT",
      `the role ${own.name} of ${own.feature} collides with ${other.name} of ${other.feature}: ` +
        `pass all other features with roles to defineRoles, as in defineRoles(["${own.name}"], ${other.feature})`,
    );
  }
  const sorted = all.toSorted((one, other) => Number(other.name in released) - Number(one.name in released));
  return Object.fromEntries(sorted.map(({ name, bit }) => [name, bit]));
}

/** Returns the names by which an application shows and accepts roles. */
export function roleNamingOf({ roles, protocols = [] }: WithRoles): SetNaming {
  const contracts = protocols.map(({ contract }) => contract);
  const access = contracts.find(({ name }) => name === "access");
  if (access?.sets["Roles"]?.naming !== undefined) return access.sets["Roles"].naming;
  // A hand-written application lists the package's protocols as they are.
  if (roles === undefined && contracts.some(isOfPackage)) {
    const { Gateway: _gateway, ...all } = Role;
    return roleNaming(all);
  }
  const requests = contracts
    .filter((contract) => !isOfPackage(contract))
    .flatMap(({ commands, queries }) => [...Object.values(commands), ...Object.values(queries)]);
  const programs = contracts.some(({ name }) => name === "accounts") ? Role.MarketMaker : 0;
  const usedBits = requests.reduce((bits: number, request) => bits | (request.roles ?? 0), programs);
  return roleNaming(roles ?? {}, usedBits);
}

/** Gives the access service's JSON the names of an application's roles. */
export function withRoleNames(protocols: readonly Protocol[], roles: Roles): Protocol[] {
  const naming = roleNamingOf({ name: "", roles, protocols });
  return protocols.map((protocol) => {
    const { contract } = protocol;
    if (contract.name !== "access" || !isOfPackage(contract)) return protocol;
    const sets = { ...contract.sets, Roles: { ...contract.sets["Roles"]!, naming } };
    return { ...protocol, ...withContract(protocol, { ...contract, sets }) };
  });
}

/** Returns the bits of the roles that an application has defined itself. */
export function ownRoleBits({ roles = {}, protocols = [] }: WithRoles): number {
  const hasStaff = protocols.some(({ contract }) => contract.name === "ticketing" && isOfPackage(contract));
  const own = Object.entries(roles).filter(([name]) => !(hasStaff && name in released));
  return own.reduce((bits, [, bit]) => bits | bit, 0);
}

/** Returns the developer with the roles that an application has defined itself, too. */
export function developerOf(application: WithRoles): Caller {
  return { ...DEVELOPER, roles: DEVELOPER.roles | ownRoleBits(application) };
}
