import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { expect, test } from "vitest";
import type { Application } from "../application.ts";
import { historyFormatOf } from "../history/history-format.ts";

const [ACCESS, OWN] = [4, 100];

/** @param active versions by schema id, of services that all support version 6 */
function formatWith(active: Record<number, number>): string | undefined {
  const protocols = Object.keys(active).map((id) => ({ contract: { schemaId: Number(id), version: 6 } }));
  const bySchemaId = Object.fromEntries(Object.entries(active).map(([id, version]) => [id, { version }]));
  return historyFormatOf(
    { protocols } as unknown as Application,
    { services: { bySchemaId } } as unknown as StateMachine,
  );
}

test("the history stays readable for the earlier release until a built-in service has shut that out", () => {
  expect(formatWith({ [ACCESS]: 5, [OWN]: 6 })).toBe("unchecked");
  expect(formatWith({ [ACCESS]: 6, [OWN]: 1 })).toBe("checked");
  expect(formatWith({ [OWN]: 6 })).toBeUndefined();
});
