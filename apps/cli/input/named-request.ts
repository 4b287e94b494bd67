import { nearestNames } from "@lockstep/host/node/nearest-names";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { RequestName } from "../application-outline.ts";

/**
 * Finds a command or query by its name: `place-order`, `PlaceOrder`, or with its service, `exchange.place-order`,
 * if several services have one.
 *
 * @throws UnknownNameError
 */
export function requestNamed<Entry extends RequestName>(
  requests: readonly Entry[],
  kind: RequestName["kind"],
  text: string,
): Entry {
  const wanted = plain(text);
  const found = requests.filter((each) => plain(each.name) === wanted || plain(pathOf(each)) === wanted);
  const [first, second] = found.filter((each) => each.kind === kind);
  if (second !== undefined) {
    const paths = found.map(pathOf).join(" or ");
    throw new CodedError("UNKNOWN_NAME", `${text} exists in several services: use ${paths}`);
  }
  if (first !== undefined) return first;
  const [other] = found;
  if (other !== undefined) {
    const verb = other.kind === "command" ? "send" : "ask";
    throw new CodedError(
      "UNKNOWN_NAME",
      `${text} is a ${other.kind}, not a ${kind}: lockstep ${verb} ${other.name}`,
    );
  }
  const names = requests.filter((each) => each.kind === kind).map(({ name }) => name);
  const near = nearestNames(text, names);
  const what =
    near.length > 0 ? `did you mean: ${near.join(", ")}` : `there are: ${names.join(", ") || "none"}`;
  throw new CodedError("UNKNOWN_NAME", `there is no ${kind} ${text}; ${what}`);
}

export function pathOf({ service, name }: RequestName): string {
  return `${service}.${name}`;
}

/** Ignores hyphens, case and the separator between service and name. */
const plain = (text: string): string => text.toLowerCase().replaceAll(/[^a-z0-9]/g, "");
