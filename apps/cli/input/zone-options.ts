import { Option } from "commander";
import { DISAMBIGUATIONS } from "./instants.ts";
import { print } from "../output/terminal.ts";

/** Prints the remarks on times that a zone skips or repeats. */
export function printNotes(notes: readonly string[]): void {
  for (const note of notes) print(`note: ${note}`);
}

export function disambiguation(): Option {
  return new Option(
    "--disambiguation <which>",
    "instant to use for a local time that the zone skips or repeats",
  )
    .choices(DISAMBIGUATIONS)
    .default(DISAMBIGUATIONS[0]);
}
