import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import type { BacktestReport } from "./backtest.ts";
import type { Change } from "./findings.ts";

/** Describes a backtest: "3,112 of 2,400,000 orders would have been rejected (…), in 14 accounts; the first is at …". */
export function backtestLines(report: BacktestReport): string[] {
  const { extension, version, firstPosition, lastPosition, calls, changes, failures } = report;
  const called = Object.entries(calls).map(([hook, count]) => `${hook} ${counted(count, "time")}`);
  const lines = [
    ...changes.map((change) => changeLine(change, calls[change.hook]!)),
    ...Object.entries(report.sent ?? {}).map(
      ([path, count]) => `it would have sent ${path} ${counted(count, "time")}`,
    ),
    ...failures.map(
      ({ handler, count, firstPosition: first, error }) =>
        `${handler} would have failed ${counted(count, "time")}; the first is at position ${number(first)}: ${error}`,
    ),
  ];
  const nothing = `nothing would have changed; ${called.length === 0 ? "no hook ran" : `it ran ${called.join(", ")}`}`;
  return [
    `${extension}, version ${version}, on positions ${number(firstPosition)} to ${number(lastPosition)}:`,
    ...(lines.length === 0 ? [nothing] : lines).map((line) => `  ${line}`),
  ];
}

function changeLine(change: Change, total: number): string {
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
  const unit = `minor units${assetId === undefined ? "" : ` of asset ${assetId}`}`;
  const outcome = {
    rejected: `been rejected (${code})`,
    accepted: `passed instead of being rejected (${code})`,
    changed: `changed, from ${number(wasAmount)} to ${number(wouldAmount)} ${unit} in all`,
  }[kind];
  const where = `in ${counted(accounts, "account")}; the first is at position ${number(firstPosition)}`;
  return `${number(count)} of ${counted(total, noun)} would have ${outcome}, ${where}`;
}

const number = (value: number): string => value.toLocaleString("en");
const counted = (count: number, noun: string): string => `${number(count)} ${noun}${count === 1 ? "" : "s"}`;
