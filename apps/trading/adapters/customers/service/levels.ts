import type { Reading, Row } from "./handlers.ts";

type Tables = Pick<Reading, "state">;
export type Level = Readonly<Row<"levels">>;

const levelWith = (name: string, may: boolean): Level => ({
  name,
  mayDeposit: may,
  mayTrade: may,
  mayWithdraw: may,
  isTrusted: false,
  limits: [],
  instructions: "",
});
const DEFAULT_LEVELS: readonly Level[] = [levelWith("Unverified", false), levelWith("Verified", true)];

export const levelAt = ({ state }: Tables, level: number): Level | undefined =>
  state.levels.get(level) ?? DEFAULT_LEVELS[level];

/** @param accountId of a customer */
export const levelOf = (tables: Tables, accountId: number): Level =>
  levelAt(tables, tables.state.customers.get(accountId)!.level)!;
