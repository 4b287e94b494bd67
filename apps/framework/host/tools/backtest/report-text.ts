import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import { amountText, changeTable, counted, number } from "../changes/change-table.ts";
import type { CommandChange } from "../changes/command-changes.ts";
import type { Asset } from "../changes/state-changes.ts";
import type { BacktestReport, Outcome, Shift } from "./backtest.ts";
import type { Change } from "./findings.ts";

/** Describes a backtest: "3,112 of 2,400,000 orders would have been rejected (…), in 14 accounts; the first is at …". */
export function backtestLines(report: BacktestReport): string[] {
  const { extension, version, firstPosition, lastPosition, replayedFrom, shift } = report;
  const { calls, changes, commands, assets, activation } = report;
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
  const range =
    firstPosition > lastPosition
      ? `after position ${number(lastPosition)}, where the log ends`
      : `on positions ${number(firstPosition)} to ${number(shift?.position ?? lastPosition)}`;
  const earlier = `the draft stands in for the last version only; to try it on the earlier ones too, add --from ${replayedFrom}`;
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${line}`)];
  return [
    ...section(`${extension}, version ${version}, ${range}:`, [
      ...(found.length === 0 ? [nothingLine(report, ofActivation.length > 0)] : found),
      ...sentLines(report, "would have sent"),
      ...(replayedFrom !== undefined ? [earlier] : []),
    ]),
    ...(shift === undefined ? [] : section(`after position ${number(shift.position)}:`, shiftLines(shift))),
    ...section(`its activation after position ${number(lastPosition)}:`, ofActivation),
  ];
}

/** Says that nothing differs, which is good news only if the draft has run. */
function nothingLine({ calls, commandCount }: BacktestReport, hasActivation: boolean): string {
  const ran = [
    ...(commandCount > 0 ? [counted(commandCount, "command")] : []),
    ...Object.entries(calls).map(([hook, count]) => `${hook} ${counted(count, "time")}`),
  ];
  if (ran.length === 0) return "the draft was not tried: none of its commands or hooks ran there";
  return `${hasActivation ? "no command" : "nothing"} would have changed; it ran ${ran.join(", ")}`;
}

function shiftLines({ reversed }: Shift): string[] {
  return [
    "there are no figures: ids may have shifted, so later commands no longer mean what their senders meant",
    ...(reversed.length === 0
      ? []
      : ["these would have ended otherwise, some perhaps only for that reason:"]),
    ...changeTable(reversed, { fields: [], balances: [], assets: [] }),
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
    ...(otherWrites.length === 0
      ? []
      : [`these timers, effects or fields would have differed: ${otherWrites.join(", ")}`]),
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
