// Members of the office whose methods took and returned the slots of holds.
import type { HoldTable } from "../holds/hold-table.ts";
import { Hold } from "../holds/hold.ts";
import type { Office } from "../office/office.ts";
import { Wrapper } from "./wrapping.ts";

/** Index of the argument that is a slot or a list of them, by member and method. No path exports these classes. */
const slotArguments = {
  checkouts: {},
  deadlines: { keepUntil: 0, lastUntil: 0 },
  depositLedger: { book: 1 },
  hooks: { prepaidAccountOf: 1 },
  ledger: { dueFor: 1, payHolds: 1, payRestByCard: 1, sell: 0 },
  placement: { ofHold: 0, unpaidOrderOf: 0, reserve: 0, assign: 0 },
  prepayments: { findAccount: 1 },
  reservationNotices: { orderOf: 0, planReminder: 0, holdChanged: 0, ended: 0 },
  review: { isNeededFor: 0, ofChange: 0, apply: 0 },
} as const;

type Name = keyof typeof slotArguments;
type Slots<Value> = Value extends Hold
  ? number
  : Value extends Hold[] | readonly Hold[]
    ? ListOf<Value>
    : WithList<Value>;
type ListOf<List> = List extends Hold[] ? number[] : readonly number[];
type WithList<Value> = Value extends { readonly holds: readonly Hold[] }
  ? Value & { readonly slots: readonly number[] }
  : Value;
type WithSlots<Member> = {
  [Method in keyof Member]: Member[Method] extends (...given: infer Given) => infer Result
    ? (...given: { [At in keyof Given]: Slots<Given[At]> }) => Slots<Result>
    : Member[Method];
};
export type MembersWithSlots = { readonly [Each in Name]: WithSlots<Office[Each]> };

export function membersWithSlots(office: Office): MembersWithSlots {
  const members = Object.entries(slotArguments).map(([name, indexes]) => [
    name,
    withSlots(office[name as Name], indexes, office.holds),
  ]);
  return Object.fromEntries(members) as MembersWithSlots;
}

/** Rules pass views to the methods that old programs pass slots to. */
export function holdAt(holds: HoldTable, hold: Hold | number): Hold {
  return typeof hold === "number" ? new Hold(holds, hold) : hold;
}

export function slotsOf(holds: readonly Hold[]): number[] {
  return holds.map(({ slot }) => slot);
}

function withSlots(present: object, indexes: Readonly<Record<string, number>>, holds: HoldTable): object {
  const toViews = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(toViews);
    return typeof value === "number" ? holds.get(holds.id[value]) : value;
  };
  const toSlots = (value: unknown): unknown => {
    if (Array.isArray(value) && value[0] instanceof Hold) return slotsOf(value as Hold[]);
    const listed = (value as { holds?: Hold[] } | undefined)?.holds;
    return listed === undefined ? value : { ...(value as object), slots: slotsOf(listed) };
  };
  return new Proxy(new Wrapper(present), {
    get(_wrapper, name: string): unknown {
      const member: unknown = name === "present" ? present : Reflect.get(present, name);
      if (typeof member !== "function") return member;
      return (...given: unknown[]) =>
        toSlots(
          member.apply(
            present,
            given.map((each, at) => (at === indexes[name] ? toViews(each) : each)),
          ),
        );
    },
  });
}
