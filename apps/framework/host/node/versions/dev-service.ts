import type { Service } from "@lockstep/domain/contract/context";
import { fromTheBeginning } from "@lockstep/domain/contract/legacy/from-the-beginning";
import type { Numbers } from "@lockstep/domain/contract/services/declaration/numbers";

/** Environment variable by which all threads of a node under `lockstep dev` get the `NewEffects`. */
export const NEW_EFFECTS = "LOCKSTEP_DEV_EFFECTS";
/** Last position before an effect was declared, by `service.Effect`. */
export type NewEffects = Readonly<Record<string, number>>;

/** True under `lockstep dev`, whose data follows each edit once the developer has agreed. */
export function isDeveloped(): boolean {
  return process.env["LOCKSTEP_DEV"] === "1";
}

/** Prepares a declared service for the log of `lockstep dev`, if it runs there. */
export function devService(service: Service, numbers: Numbers): Service {
  if (!isDeveloped()) return service;
  const newEffects = JSON.parse(process.env[NEW_EFFECTS] ?? "{}") as NewEffects;
  for (const kind of service.effectKinds?.values() ?? []) {
    kind.afterPosition = newEffects[`${service.name}.${kind.declaredName}`] ?? -1;
  }
  const { version, strictSince = version + 1 } = numbers;
  // @before accounts 6
  if (service.optional === undefined && strictSince > 2) return fromTheBeginning(service, strictSince - 1);
  return service;
}
