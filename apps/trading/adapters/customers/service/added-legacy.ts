import type * as earlierRules from "./legacy/legacy.ts";

/** The rules of earlier versions. They call today's rules, which therefore cannot load them: extension.ts adds them. */
export let legacy: typeof earlierRules;

export function addLegacy(rules: typeof earlierRules): void {
  legacy = rules;
}
