import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import { amountText, changeTable, counted, number } from "../changes/change-table.ts";
import type { CommandChange } from "../changes/command-changes.ts";
import type { Asset } from "../changes/state-changes.ts";
import type { BacktestReport, Outcome } from "./backtest.ts";
import type { Change } from "./findings.ts";

/** Describes a backtest: "3,112 of 2,400,000 orders would have been rejected (…), in 14 accounts; the first is at …". */
export function backtestLines(report: BacktestReport): string[] {
  const { extension, version, firstPosition, lastPosition, calls, changes, commands, assets, activation } =
    report;
  const called = Object.entries(calls).map(([hook, count]) => `${hook} ${counted(count, "time")}`);
  const found = [
    ...changes.map((change) => changeLine(change, calls[change.hook]!, assets)),
    ...outcomeLines(report, commands, "would have failed"),
    ...(report.hasMigrated
      ? [`this includes its migrations, on the state before position ${number(firstPosition)}`]
      : []),
  ];
  const ofActivation =
    activation === undefined
      ? []
      : [...sentLines(activation, "would send"), ...outcomeLines(activation, [], "would fail")];
  const nothing = `${ofActivation.length === 0 ? "nothing" : "no command"} would have changed; ${called.length === 0 ? "no hook ran" : `it ran ${called.join(", ")}`}`;
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${line}`)];
  return [
    ...section(
      `${extension}, version ${version}, on positions ${number(firstPosition)} to ${number(lastPosition)}:`,
      [...(found.length === 0 ? [nothing] : found), ...sentLines(report, "would have sent")],
    ),
    ...section(`its activation after position ${number(lastPosition)}:`, ofActivation),
  ];
}

function sentLines({ sent = {} }: Outcome, verb: string): string[] {
  return Object.entries(sent).map(([path, count]) => `it ${verb} ${path} ${counted(count, "time")}`);
}

function outcomeLines(outcome: Outcome, commands: readonly CommandChange[], verb: string): string[] {
  const { failures, otherWrites } = outcome;
  return [
    ...failures.map(
      ({ handler, count, firstPosition, error }) =>
        `${handler} ${verb} ${counted(count, "time")}; the first is at position ${number(firstPosition)}: ${error}`,
    ),
    ...changeTable(commands, outcome),
    ...(otherWrites.length === 0 ? [] : [`other writes to ${otherWrites.join(", ")}`]),
  ];
}

function changeLine(change: Change, total: number, assets: readonly Asset[]): string {
  const {
    hook,
    kind,
    code,
    assetId,
    count,
    accounts,
    firstPosition,
    wasAmount = 0,
    wouldAmount = 0,
  } = change;
  const noun = kebab(hook)
    .replace(/^(before|after)-/, "")
    .replaceAll("-", " ");
  const asset = assets.find((each) => each.assetId === assetId);
  const outcome = {
    rejected: `been rejected (${code})`,
    accepted: `passed instead of being rejected (${code})`,
    changed: `changed, from ${amountText(wasAmount, asset)} to ${amountText(wouldAmount, asset)} in all`,
  }[kind];
  const where = `in ${counted(accounts, "account")}; the first is at position ${number(firstPosition)}`;
  return `${number(count)} of ${counted(total, noun)} would have ${outcome}, ${where}`;
}
