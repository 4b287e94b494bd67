// This folder gives the package's old import paths their released signatures: codes for refusals, and results in the shared
// `change`. It holds no rules, and the ticket office imports none of it.
//
// Many methods kept their arguments and changed only their result, so one object cannot serve both kinds of caller. An old
// program sees wrappers, and the rules see the objects inside them.
import type { Office } from "../office/office.ts";
import type { OfficeChange } from "./office-change.ts";
import { VersionedPermissions } from "../legacy/versioned-holds.ts";

type WrappedName =
  | "checks"
  | "events"
  | "holdChanges"
  | "holdLifecycle"
  | "money"
  | "receipts"
  | "refunds"
  | "till";

/** The members of an office as an old program has them: some are wrappers, and `permissions` was not always needed. */
export type ReleasedParts<Parts> = Omit<Parts, WrappedName | "permissions"> &
  Readonly<Record<keyof Parts & WrappedName, object>>;

export interface HasChange {
  readonly change: OfficeChange;
}

export type PartsOf<Class> = Class extends new (office: infer Parts) => object
  ? ReleasedParts<Parts> & HasChange
  : never;

export class Wrapper<Present> {
  constructor(readonly present: Present) {}
}

/** Shows the rules an office without its wrappers. Members are read late, because the office may be under construction. */
export function presentOffice(office: object): Office {
  return new Proxy(office as Office, {
    get(parts, name): unknown {
      if (name === "permissions") {
        return parts.permissions ?? new VersionedPermissions(parts.accounts, parts.shows);
      }
      const member: unknown = Reflect.get(parts, name);
      return member instanceof Wrapper ? member.present : member;
    },
  });
}

/** Makes the base class of a wrapper, which forwards the methods whose signatures have not changed. */
export function forwarding<Present, Name extends keyof Present>(
  _Class: new (office: never) => Present,
  names: readonly Name[],
): new (present: Present) => Wrapper<Present> & Pick<Present, Name> {
  class Base extends Wrapper<Present> {}
  for (const name of names) {
    Reflect.set(Base.prototype, name, function (this: Base, ...given: unknown[]): unknown {
      return (this.present[name] as (...all: unknown[]) => unknown)(...given);
    });
  }
  return Base as new (present: Present) => Wrapper<Present> & Pick<Present, Name>;
}

/** Makes a subclass that accepts an office with wrappers. */
export function withReleasedOffice<Parts extends object, Present extends object>(
  Class: new (office: Parts) => Present,
): new (office: ReleasedParts<Parts>) => Present {
  const Base = Class as new (office: unknown) => object;
  return class extends Base {
    constructor(office: object) {
      super(presentOffice(office));
    }
  } as new (office: object) => Present;
}
