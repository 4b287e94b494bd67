import { describeMachine, type Machine } from "./machine.ts";
import { Workplace } from "../workplace.ts";

/** Place in which a load is measured. */
export interface Bench {
  readonly workplace: Workplace;
  /** Reports the next step of the measurement. */
  readonly tell: (what: string) => void;
}

/** Facts with which every report begins; its figures follow. */
export interface Report<Options = object> {
  readonly machine: Machine;
  readonly options: Options;
}

export type FiguresOf<Reported extends Report> = Reported extends Report
  ? Omit<Reported, keyof Report>
  : never;

/** Measures a load. @returns the figures of its report */
export type Measure<Reported extends Report> = (
  options: Reported["options"],
  bench: Bench,
) => Promise<FiguresOf<Reported>>;

/** Measures a load in a directory of its own, which is removed afterwards, with all processes in it ended. */
export async function reportOf<Reported extends Report>(
  measure: Measure<Reported>,
  options: Reported["options"],
  tell: Bench["tell"],
): Promise<Reported> {
  await using workplace = new Workplace();
  const machine = describeMachine(workplace.directory);
  return { machine, options, ...(await measure(options, { workplace, tell })) } as Reported;
}
