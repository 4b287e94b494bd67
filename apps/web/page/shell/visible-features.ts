import { computed, type ReadonlySignal } from "@preact/signals";
import { isOperator, roles } from "../session/reference-data.ts";
import { features, type PageFeature } from "./features.ts";

const { dataset } = document.documentElement;

/** Returns the name of the screen at which the node opens the page, if it has chosen one. */
export function firstScreen(): string | undefined {
  return (
    dataset["firstScreen"] ?? features.find(({ name }) => name === dataset["firstFeature"])?.screens[0]?.name
  );
}

/**
 * Features that the user sees. A page that opens at one feature's screen is the workplace of that feature's staff: it
 * shows the other features only when the roles are known, and then to operators and to users outside that staff.
 */
export const visibleFeatures: ReadonlySignal<readonly PageFeature[]> = computed(() => {
  const first = features.find(({ screens }) => screens.some(({ name }) => name === firstScreen()));
  const staffRoles = first?.staffRoles;
  if (staffRoles === undefined || isOperator.value === true) return features;
  return (roles.value?.some((role) => staffRoles.includes(role)) ?? true) ? [first!] : features;
});
