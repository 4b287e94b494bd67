import { computed, type ReadonlySignal } from "@preact/signals";
import { person, signInMethods } from "../session/person.ts";
import { isOperator, roles } from "../session/reference-data.ts";
import { clientState } from "../session/session.ts";
import { features, type PageFeature } from "./features.ts";

const { dataset } = document.documentElement;

/** Returns the name of the screen at which the node opens the page, if it has chosen one. */
export function firstScreen(): string | undefined {
  return (
    dataset["firstScreen"] ?? features.find(({ name }) => name === dataset["firstFeature"])?.screens[0]?.name
  );
}

/**
 * Feature to whose staff the user belongs, and whose screens are all that they see. A page that opens at one feature's screen
 * assumes this until the roles are known.
 */
export const workplace: ReadonlySignal<PageFeature | undefined> = computed(() => {
  if (isOperator.value === true) return undefined;
  return features.find(({ screens, staffRoles }) => {
    if (staffRoles === undefined) return false;
    const areStaff = roles.value?.map((role) => staffRoles.includes(role));
    const isFirst = screens.some(({ name }) => name === firstScreen());
    return isFirst ? (areStaff?.includes(true) ?? true) : areStaff?.[0] === true && !areStaff.includes(false);
  });
});

/** True for a customer, and for a visitor who may become one. */
export const isCustomer: ReadonlySignal<boolean> = computed(() => {
  const own = person.value?.roles;
  if (own === undefined) return clientState.value === "refused" && signInMethods.value?.signUp === true;
  return features.some(
    ({ customerRoles }) => customerRoles && own.every((role) => customerRoles.includes(role)),
  );
});

export const seesCluster: ReadonlySignal<boolean> = computed(
  () => workplace.value === undefined && !isCustomer.value,
);

export const visibleFeatures: ReadonlySignal<readonly PageFeature[]> = computed(() =>
  workplace.value === undefined ? features : [workplace.value],
);
