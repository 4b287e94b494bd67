import { Role } from "@lockstep/domain/contract/context";
import type { SetNaming } from "@lockstep/domain/contract/contract";
import { masksByName, namesOfBits } from "@lockstep/domain/contract/wire/json/set-names";
import { roleNaming } from "@lockstep/domain/contract/roles";
import { InvalidArgumentError } from "commander";

/** Roles without `gateway`, which only gateways use. */
const { Gateway: _gateway, ...granted } = Role;
const RELEASED = roleNaming(granted);

/** Reads an option's value, `viewer,operator`, as bits. @throws InvalidArgumentError */
export function rolesOf(text: string): number {
  return roleParser(RELEASED)(text);
}

/** Makes the function that does the same with the names of an application. */
export function roleParser(naming: SetNaming): (text: string) => number {
  const masks = [...masksByName(naming)];
  return (text) =>
    text.split(",").reduce((roles, name) => {
      const role = masks.find(([known]) => known.toLowerCase() === name.trim().toLowerCase());
      if (role === undefined) {
        throw new InvalidArgumentError(`"${name}" is not one of ${roleChoices(naming)}`);
      }
      return roles | role[1];
    }, 0);
}

/** Lists the roles that an application offers. */
export function roleChoices({ offered }: SetNaming): string {
  return offered.join(", ").toLowerCase();
}

/** Formats roles for `rolesOf`. */
export function rolesText(roles: number, naming: SetNaming = RELEASED): string {
  return namesOfBits(naming)(roles).join(",").toLowerCase();
}
