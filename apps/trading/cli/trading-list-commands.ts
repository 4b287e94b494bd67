import { fullPage } from "@lockstep/gateway/client/requests/full-page";
import type { Api, HttpClient } from "../client/index.ts";
import { type Command, InvalidArgumentError } from "commander";
import type { ServingCluster } from "@lockstep/cli/connection/named-cluster";
import { firstAccount } from "@lockstep/cli/connection/first-account";
import { momentOf } from "@lockstep/cli/input/moment-option";
import { positiveInteger } from "@lockstep/cli/input/positive-integer";
import { type Cell, textTable } from "@lockstep/cli/output/text-table";
import { print } from "@lockstep/cli/output/terminal";
import { writeTable } from "@lockstep/cli/output/written-table";

type Row = Readonly<Record<string, Cell | undefined>>;

interface ListOptions {
  readonly account?: number;
  readonly interval?: string;
  readonly last?: number;
  readonly from?: number;
  readonly to?: number;
  readonly csv?: true;
}

/** A list command: its query, and the columns of the answer that fit a terminal. */
interface List {
  readonly name: string;
  readonly description: string;
  /** Path of the query; its answer has the rows in the member `rows`. */
  readonly path: string;
  readonly rows: string;
  /** Parameter of the query: a market by its name, or an account. */
  readonly of: "market" | "account";
  /** Set for lists of the present state, which have no pages. */
  readonly isOfNow?: true;
  /** Fields by column head; an empty column is omitted. */
  readonly columns: Readonly<Record<string, string>>;
}

const order = {
  order: "orderId",
  market: "market",
  side: "side",
  type: "type",
  price: "price",
  trigger: "triggerPrice",
};

const LISTS: readonly List[] = [
  {
    name: "orders",
    description: "list the open orders of an account",
    path: "exchange.open-orders",
    rows: "orders",
    of: "account",
    isOfNow: true,
    columns: {
      "placed (UTC)": "placedAt",
      ...order,
      quantity: "quantity",
      executed: "executed",
      status: "status",
    },
  },
  {
    name: "closed-orders",
    description: "list an account's filled, cancelled and expired orders, newest first",
    path: "exchange.closed-orders",
    rows: "orders",
    of: "account",
    columns: {
      "closed (UTC)": "closedAt",
      ...order,
      quantity: "quantity",
      executed: "executed",
      status: "status",
      reason: "reason",
    },
  },
  {
    name: "fills",
    description: "list the executions of an account's orders, newest first",
    path: "exchange.fills",
    rows: "fills",
    of: "account",
    columns: {
      "time (UTC)": "time",
      order: "orderId",
      market: "market",
      side: "side",
      price: "price",
      quantity: "quantity",
      amount: "quoteAmountDecimal",
      fee: "feeAmountDecimal",
      busted: "bustedAt",
    },
  },
  {
    name: "trades",
    description: "list the trades of a market, newest first",
    path: "exchange.trades",
    rows: "trades",
    of: "market",
    columns: {
      "time (UTC)": "time",
      trade: "tradeId",
      price: "price",
      quantity: "quantity",
      taker: "takerSide",
      busted: "bustedAt",
    },
  },
  {
    name: "candles",
    description: "list the candles of a market, newest first",
    path: "exchange.candles",
    rows: "candles",
    of: "market",
    columns: {
      "begins (UTC)": "begins",
      open: "open",
      high: "high",
      low: "low",
      close: "close",
      volume: "volume",
      trades: "tradeCount",
    },
  },
];

const ROWS_SHOWN = 20;
const PAGE_ROWS = 1_000;
/** Interval names of charts and of the contract. */
const INTERVALS: Readonly<Record<string, string>> = {
  "1s": "second",
  "1m": "minute",
  "5m": "fiveMinutes",
  "15m": "fifteenMinutes",
  "1h": "hour",
  "4h": "fourHours",
  "1d": "day",
  "1w": "week",
  "1M": "month",
};

/** Adds the commands that list orders, fills, trades and prices, in the terminal or as CSV. */
export function addCommands(program: Command, cluster: ServingCluster): void {
  for (const list of LISTS) {
    const command = program.command(list.name).description(list.description);
    if (list.of === "market") command.argument("<market>", "symbol or id");
    else command.option("--account <id>", "account; default: your first one", positiveInteger);
    if (list.name === "candles") {
      const lengths = `${Object.values(INTERVALS).join(", ")}; or ${Object.keys(INTERVALS).join(", ")}`;
      command.option("--interval <length>", `length of each candle: ${lengths}`, intervalNamed, "hour");
    }
    if (list.isOfNow === undefined) {
      command
        .option("--last <n>", `number of rows; default ${ROWS_SHOWN}, or all with --csv`, positiveInteger)
        .option("--from <time>", "earliest time: 2026-01-31, or 2026-01-31T09:30:00Z", momentOf)
        .option("--to <time>", "before then", momentOf);
    }
    command.option("--csv", "print CSV for a spreadsheet, with all columns").action(async () => {
      const [market] = command.processedArgs as [string?];
      return show(await cluster.gatewayClient(), list, market, command.opts<ListOptions>());
    });
  }
}

async function show(
  client: HttpClient,
  list: List,
  market: string | undefined,
  { account, interval, last, from, to, csv }: ListOptions,
): Promise<void> {
  const pageSize = last ?? (csv === true ? PAGE_ROWS : ROWS_SHOWN);
  const parameters = given({
    ...(market === undefined ? { accountId: account ?? (await firstAccount(client)) } : { market }),
    decimals: "true",
    interval,
    pageSize: list.isOfNow === true ? undefined : pageSize,
    fromUs: from,
    toUs: to,
  });
  const lists = client as HttpClient<Api>;
  if (csv === true) return writeTable(lists, list.path, parameters, last === undefined);
  const load = async (part: object): Promise<{ rows: readonly Row[]; cursor: string | undefined }> => {
    const answer = (await lists.query(list.path, { ...parameters, ...part })) as Readonly<
      Record<string, unknown>
    >;
    return { rows: answer[list.rows] as readonly Row[], cursor: answer["cursor"] as string | undefined };
  };
  const { rows } = await (list.isOfNow === true ? load({}) : fullPage("rows", { pageSize }, load));
  const columns = Object.entries(list.columns).filter(([, field]) =>
    rows.some((row) => shown(row[field]) !== ""),
  );
  const cells = rows.map((row) => columns.map(([, field]) => shown(row[field])));
  const head = columns.map(([name]) => name);
  print(rows.length === 0 ? `no ${list.name.replace("-", " ")}` : textTable(head, cells));
}

function intervalNamed(text: string): string {
  const name = INTERVALS[text] ?? text;
  if (Object.values(INTERVALS).includes(name)) return name;
  throw new InvalidArgumentError(`it takes ${Object.values(INTERVALS).join(", ")}, or 5m, 1h, 1d`);
}

function given(parameters: Readonly<Record<string, Cell | undefined>>): Record<string, Cell> {
  return Object.fromEntries(
    Object.entries(parameters).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])),
  );
}

/** Shortens times to the second: `2026-01-31 09:30:00`, in UTC. */
function shown(cell: Cell = ""): Cell {
  const time = /^(\d{4}-\d\d-\d\d)T(\d\d:\d\d:\d\d)\.\d{6}Z$/.exec(String(cell));
  return time === null ? cell : `${time[1]} ${time[2]}`;
}
