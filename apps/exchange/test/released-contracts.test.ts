import { createHash } from "node:crypto";
import type { Contract } from "@lockstep/domain/contract/contract";
import { expect, test } from "vitest";
import { application } from "../application.ts";

/** Digests of what each contract had in version 2, by its name. They never change. */
const RELEASED: Readonly<Record<string, string>> = {
  accounts: "64b8e86beddfbc03",
  exchange: "ec13e60823e41f0b",
  ticketing: "da514ba897700121",
  access: "59bd9944cc5a4905",
};

interface Versioned {
  readonly since?: number;
  readonly fields?: Readonly<Record<string, Versioned>>;
}

/** Lists messages and fields that are not marked as newer than version 2. */
function partsOf(members: Readonly<Record<string, Versioned>> = {}): readonly unknown[] {
  return Object.entries(members)
    .filter(([, { since = 0 }]) => since <= 2)
    .toSorted(([one], [other]) => (one < other ? -1 : 1))
    .map(([name, { fields }]) => [name, partsOf(fields)]);
}

test.each(
  Object.keys(RELEASED).map(
    (name) => [name, application.protocols.find(({ contract }) => contract.name === name)!.contract] as const,
  ),
)(
  "%s marks each message and field that is newer than version 2: without since, stored data would not open",
  (name, { commands, queries, replies, events, timers }: Contract) => {
    const parts = [commands, queries, replies, events, timers].map((section) => partsOf(section as never));
    const digest = createHash("sha256").update(JSON.stringify(parts)).digest("hex").slice(0, 16);
    expect(digest).toBe(RELEASED[name]);
  },
);
