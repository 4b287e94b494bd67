import { writeDecimal } from "@lockstep/gateway/client/units/decimals";
import type { CommandChange } from "./command-changes.ts";
import type { Asset, BalanceChange, FieldChange, StateChanges } from "./state-changes.ts";

/** Rows of each kind. */
const ROWS_MAX = 8;
const VALUE_MAX = 40;
const HEAD = ["what", "where", "was", "would be", "difference"];

type Row = readonly string[];

/** Formats the commands, fields and balances that differ, and the totals by asset. @returns no line if nothing differs */
export function changeTable(
  commands: readonly CommandChange[],
  { fields, balances, assets }: StateChanges,
): string[] {
  const assetOf = (id: number | undefined): Asset | undefined => assets.find(({ assetId }) => assetId === id);
  const rows = [
    ...firstOf(commands, "kinds of messages", (change) => commandRow(change, assetOf(change.assetId))),
    ...firstOf(fields, "fields", fieldRow),
    ...firstOf(balances, "balances", (change) => balanceRow(change, assetOf(change.assetId))),
  ];
  if (rows.length === 0) return [];
  const widths = HEAD.map((_, at) => Math.max(...[HEAD, ...rows].map((row) => row[at]?.length ?? 0)));
  const lines = [HEAD, ...rows].map((row) =>
    row
      .map((cell, at) => cell.padEnd(widths[at]!))
      .join("  ")
      .trimEnd(),
  );
  return [...lines, ...assets.flatMap((asset) => totalOf(asset, balances))];
}

export const number = (value: number): string => value.toLocaleString("en");
export const counted = (count: number, noun: string): string =>
  `${number(count)} ${noun}${count === 1 ? "" : "s"}`;

/** Writes minor units as `1,204.50 EUR`; without the asset, as they are. */
export function amountText(units: number | bigint, asset: Asset | undefined): string {
  if (asset === undefined) return units.toLocaleString("en");
  const [whole = "", fraction = ""] = writeDecimal(units < 0 ? -units : units, asset.decimals).split(".");
  const decimals = asset.decimals === 0 ? "" : `.${fraction.padEnd(asset.decimals, "0")}`;
  return `${units < 0 ? "-" : ""}${BigInt(whole).toLocaleString("en")}${decimals} ${asset.code}`;
}

function firstOf<Change>(changes: readonly Change[], noun: string, rowOf: (change: Change) => Row): Row[] {
  const more = changes.length - ROWS_MAX;
  return [
    ...changes.slice(0, ROWS_MAX).map(rowOf),
    ...(more > 0 ? [[`and ${number(more)} more ${noun}`]] : []),
  ];
}

function commandRow(change: CommandChange, asset: Asset | undefined): Row {
  const { command, message, fields, count, firstPosition, was, would } = change;
  const what = fields.length === 0 ? command : `${command}: ${message}.${fields.join(", ")}`;
  return [
    what,
    `${counted(count, "command")}, first at ${number(firstPosition)}`,
    ...valueCells(was, would, asset),
  ];
}

function fieldRow({ path, rows, was, would }: FieldChange): Row {
  return [path, counted(rows, "row"), ...valueCells(was, would, undefined)];
}

function balanceRow({ accountId, part, was, would }: BalanceChange, asset: Asset | undefined): Row {
  return [
    part === "held" ? "held balance" : "balance",
    `account ${accountId}`,
    ...valueCells(was, would, asset),
  ];
}

function valueCells(was: unknown, would: unknown, asset: Asset | undefined): Row {
  if (typeof was === "number" && typeof would === "number") {
    return [
      amountText(was, asset),
      amountText(would, asset),
      `${would > was ? "+" : ""}${amountText(would - was, asset)}`,
    ];
  }
  return [was, would].map((value) => {
    const text = typeof value === "string" && value !== "" ? value : JSON.stringify(value);
    return text.length > VALUE_MAX ? `${text.slice(0, VALUE_MAX)}…` : text;
  });
}

function totalOf(asset: Asset, balances: readonly BalanceChange[]): string[] {
  const changes = balances
    .filter(({ assetId, part }) => assetId === asset.assetId && part === "total")
    .map(({ was, would }) => BigInt(would) - BigInt(was));
  const side = (sign: bigint, word: string): string[] => {
    const amounts = changes.map((change) => change * sign).filter((change) => change > 0n);
    const total = amounts.reduce((sum, amount) => sum + amount, 0n);
    return amounts.length === 0
      ? []
      : [`${amountText(total, asset)} ${word} in ${counted(amounts.length, "account")}`];
  };
  return changes.length === 0
    ? []
    : [`in total: ${[...side(1n, "more"), ...side(-1n, "less")].join(", and ")}`];
}
