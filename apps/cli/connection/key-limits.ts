import { KeyRights, type Message } from "@lockstep/domain/access/access-messages";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import { InvalidArgumentError } from "commander";

const RIGHTS: ReadonlyMap<string, number> = new Map(
  Object.entries(KeyRights).map(([name, bit]) => [kebab(name), bit]),
);

/** Reads an option's value, `read,trade`, as bits. @throws InvalidArgumentError */
export function rightsOf(text: string): number {
  return text.split(",").reduce((rights, name) => {
    const right = RIGHTS.get(name.trim().toLowerCase());
    if (right === undefined) {
      throw new InvalidArgumentError(`"${name}" is not one of ${[...RIGHTS.keys()].join(", ")}`);
    }
    return rights | right;
  }, 0);
}

/** Describes the limits of a key; empty for a key without any. */
export function limitsText({
  rights,
  accounts,
  addresses,
  expiresAtUs,
}: Message<"ApiKeyList">["keys"][number]): string {
  const names = [...RIGHTS].flatMap(([name, bit]) => ((rights & bit) === 0 ? [] : [name]));
  return [
    names.join(","),
    accounts && `accounts ${accounts}`,
    addresses && `from ${addresses}`,
    expiresAtUs && `until ${new Date(expiresAtUs / 1_000).toISOString()}`,
  ]
    .filter(Boolean)
    .join("; ");
}
