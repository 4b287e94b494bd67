import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { textIfPresent } from "@lockstep/cluster/optional-file";
import type { Application } from "../../application.ts";
import { declaredServicesOf, type ServiceNote } from "../../node/versions/declared-services.ts";
import { NEW_EFFECTS, type NewEffects } from "../../node/versions/dev-service.ts";

const FILE = "new-effects.json";

/**
 * Finds the position at which each effect was declared. A draft is active already, so without this, a node would send an email
 * for every earlier command.
 *
 * @param notes of the build that ran up to `lastPosition`
 */
export function newEffectsOf(
  application: Application,
  notes: readonly ServiceNote[],
  data: string,
  lastPosition: number,
): NewEffects {
  const path = join(data, FILE);
  const known = JSON.parse(textIfPresent(path) ?? "{}") as NewEffects;
  const positions: Record<string, number> = {};
  for (const { name: service, declaration } of declaredServicesOf(application)) {
    const { outline } = notes.find(({ name }) => name === service)?.numbers ?? {};
    if (outline === undefined) continue;
    for (const [name, { renamedFrom }] of Object.entries(declaration.effects ?? {})) {
      const former = [name, renamedFrom].find((each) => `effect ${each}` in outline);
      positions[`${service}.${name}`] =
        former === undefined ? lastPosition : (known[`${service}.${former}`] ?? 0);
    }
  }
  return positions;
}

/** Applies the positions to the services that are made from now on, and keeps them for later builds. */
export function keepNewEffects(data: string, positions: NewEffects): void {
  process.env[NEW_EFFECTS] = JSON.stringify(positions);
  writeFileSync(join(data, FILE), process.env[NEW_EFFECTS]);
}

/** Applies the positions to the services that `act` makes. */
export function withNewEffects<Result>(positions: NewEffects, act: () => Result): Result {
  const before = process.env[NEW_EFFECTS] ?? "{}";
  process.env[NEW_EFFECTS] = JSON.stringify(positions);
  try {
    return act();
  } finally {
    process.env[NEW_EFFECTS] = before;
  }
}
