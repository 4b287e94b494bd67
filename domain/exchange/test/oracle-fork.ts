import type { Extensions } from "../../contract/services/extensions/extensions.ts";
import { RunningFork } from "../../contract/services/forks/running-fork.ts";
import { fork } from "../fork/fork.ts";
import type { Draw } from "./oracle-commands.ts";

/** Draws a fork's fields for a new order, as in `draw.once(4) ? { isHidden: true } : undefined`. */
export function drawForkFields(_draw: Draw): object | undefined {
  return undefined;
}

/** Makes the exchange that has these extensions accept the fields of the fork's newest version. */
export function acceptForkFields(extensions: Extensions): void {
  new RunningFork(fork, "trading", {}, extensions).switchTo(fork.contract.version);
}
