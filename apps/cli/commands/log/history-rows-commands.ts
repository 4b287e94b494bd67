import { join } from "node:path";
import type { Api } from "@lockstep/gateway/client";
import { digestOf } from "@lockstep/cluster/history/history-digest";
import { LmdbHistoryStore } from "@lockstep/cluster/history/lmdb-history-store";
import { DirectoryLock } from "@lockstep/cluster/log/disk/directory-lock";
import { LogReader } from "@lockstep/cluster/log/log-reader";
import { batchAt } from "@lockstep/cluster/time-travel/past";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { Catalog } from "@lockstep/gateway/catalog";
import { columnsOf, csvTable } from "@lockstep/gateway/http/csv";
import { checkComplete } from "@lockstep/gateway/requests/complete-rows";
import { nextPageOf, rowsMaxOf } from "@lockstep/gateway/requests/next-page";
import { listsOf, rowsIn } from "@lockstep/gateway/requests/reply-lists";
import { allProtocolsOf, type Application } from "@lockstep/host/application";
import { reachOfRows } from "@lockstep/host/history/rows/carried-rows";
import {
  emptyHistoryDirectory,
  makingDirectory,
  takeOver,
} from "@lockstep/host/history/rows/history-directory";
import { PartialRebuild } from "@lockstep/host/history/rows/partial-rebuild";
import { remakeRows } from "@lockstep/host/history/rows/remake-rows";
import { checkBeforeUse, verifyHistory } from "@lockstep/host/history/rows/verify-history";
import type { Command } from "commander";
import { isPresent } from "@lockstep/cluster/optional-file";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import { momentOf } from "../../input/moment-option.ts";
import { pathOf, requestNamed } from "../../input/named-request.ts";
import { parseFields } from "../../input/request-fields.ts";
import { checkDirectory } from "../../node-data/node-directory.ts";
import { progressOf } from "../../output/progress.ts";
import { write, writeTable } from "../../output/written-table.ts";
import { exportReport, reportNamed } from "./report-export.ts";
import { print, printError } from "../../output/terminal.ts";

interface ExportOptions {
  readonly from?: number;
  readonly to?: number;
  readonly list?: string;
  readonly jsonLines?: true;
}

type Row = Readonly<Record<string, unknown>>;

const PAGE_SIZE = 1_000;

/**
 * Adds the commands for the history that nodes keep: export its rows, compare nodes, rebuild the rows.
 *
 * @param history the command `lockstep history`
 */
export function addHistoryRowsCommands(program: Command, history: Command, cluster: NamedCluster): void {
  const { application } = cluster;
  program
    .command("export")
    .description(
      'write a report of the whole venue as CSV, export fills --from 2026-01-31, or all rows of a query, export statement \'{"accountId": 1, "asset": "USD"}\'',
    )
    .argument("<name>", "a report, which is named like its view in PostgreSQL, or a query")
    .argument("[json]", "the query's fields as JSON; lockstep contract lists them")
    .option("--from <time>", "earliest time: 2026-01-31, or 2026-01-31T09:30:00Z", momentOf)
    .option("--to <time>", "time before which the rows end", momentOf)
    .option("--list <name>", "which list to write, if the reply has several")
    .option("--json-lines", "print a line of JSON for each row; those of a query have times in microseconds")
    .action(async (name: string, json: string | undefined, options: ExportOptions) => {
      const { from, to, list } = options;
      if (from !== undefined && to !== undefined && from >= to) {
        throw new Error("--to is not later than --from");
      }
      const report = (json ?? list) === undefined ? await reportNamed(application, name) : undefined;
      await (report
        ? exportReport(cluster, report, options)
        : exportRows(cluster, name, json ?? "{}", options));
    });

  history
    .command("verify")
    .description("verify a node's history, and print a digest that all nodes have at the same position")
    .action(async () => {
      const directory = await cluster.nodeDirectory();
      checkDirectory(directory);
      const path = join(directory, "history");
      if (!isPresent(join(path, "data.mdb"))) {
        throw new Error(`${directory} has no history; a running node creates it`);
      }
      await verifyHistory(path).catch((error: Error) => {
        error.message += ". Restart the node to repair damage at once, and check its disk";
        throw error;
      });
      const store = new LmdbHistoryStore(path, "read");
      const { position, completeSince, rows, events, digest } = digestOf(store);
      await store.close();
      const since = completeSince === 0 ? "" : `, complete since ${completeSince}`;
      print(`position ${position}${since}  rows ${rows}  events ${events}  digest ${digest}`);
    });
  history
    .command("rebuild")
    .description(
      "rebuild a stopped node's history from its log and archive; where this build lacks a version, the next one goes on",
    )
    .action(async () => {
      const directory = await cluster.nodeDirectory();
      checkDirectory(directory);
      await using _lock = await DirectoryLock.acquire(directory);
      await rebuild(application, directory);
    });
}

async function exportRows(
  cluster: NamedCluster,
  name: string,
  json: string,
  { from, to, list: listName, jsonLines }: ExportOptions,
): Promise<void> {
  const entry = requestNamed(new Catalog(allProtocolsOf(cluster.application)).requests, "query", name);
  const lists = listsOf(entry);
  if (lists.length === 0) throw new Error(`${name} does not return a list of rows: use lockstep ask ${name}`);
  const names = lists.map((each) => each.name).join(", ");
  const list = lists.find((each) => each.name === (listName ?? each.name));
  if (list === undefined) throw new Error(`${name} has no list ${listName}; there are: ${names}`);
  const fields = parseFields(entry, json);
  const known = (entry.schema as { readonly properties?: object }).properties ?? {};
  if ("pageSize" in known) fields["pageSize"] ??= Math.min(PAGE_SIZE, rowsMaxOf(entry));
  if (from !== undefined) fields["fromUs"] = from;
  if (to !== undefined) fields["toUs"] = to;
  const client = await cluster.gatewayClient<Api>();
  const path = pathOf(entry);
  if (listName === undefined && lists.length > 1) {
    printError(`writing ${list.name}; --list takes one of: ${names}`);
  }
  if (jsonLines === undefined && list === lists[0]) return writeTable(client, path, fields);
  const columns = columnsOf(entry, undefined, list)!;
  for (let isFirst = true; ; isFirst = false) {
    const body = (await client.query(path, fields)) as Row;
    checkComplete(body, Number(fields["fromUs"] ?? 0));
    const [rows, next] = [rowsIn(body, list), nextPageOf(entry, fields, body, list)];
    if (jsonLines === true) {
      await write(rows.map((row) => `${JSON.stringify(row)}\n`).join(""));
    } else {
      const table = csvTable(columns, rows, next !== undefined);
      await write(isFirst ? table : table.slice(table.indexOf("\r\n") + 2));
    }
    if (next === undefined) return;
    Object.assign(fields, next);
  }
}

async function rebuild(application: Application, directory: string): Promise<void> {
  const log = await LogReader.open(directory, { archive: false });
  const committed = Math.min(log.state.highWater.index, log.lastIndex);
  const last = committed < log.firstIndex ? undefined : batchAt(log, committed);
  await log.close();
  const throughPosition = last === undefined ? 0 : last.firstPosition + last.count - 1;
  const showProgress = progressOf("history", throughPosition);
  const { damage } = await checkBeforeUse(directory, application);
  const present =
    damage !== undefined ? { completeSince: 0 } : await reachOfRows(join(directory, "history"), application);
  const partial = new PartialRebuild(directory, application, printError);
  const isResumed = await partial.resume(
    damage === undefined ? (present?.completeSince ?? Infinity) : Infinity,
  );
  const making = isResumed ? partial.rows : emptyHistoryDirectory(makingDirectory(directory), application);
  if (isResumed) printError(`going on from ${partial.directory}; delete that to begin anew`);
  const remade =
    throughPosition === 0 ||
    (await remakeRows({
      directory,
      making,
      application,
      position: () => throughPosition,
      checkpoints: isResumed ? partial.directory : undefined,
      leaveOutThrough: isResumed ? 0 : (present?.completeSince ?? Infinity),
      copy: () => Promise.resolve(false),
      notice: printError,
      onProgress: (position) => {
        showProgress(position);
        return Promise.resolve();
      },
    }));
  if (remade === "trimmed") {
    throw new Error(
      "the log no longer reaches back to the first rows: nothing was changed, because the oldest rows would be lost",
    );
  }
  if (remade === "differs") {
    throw new CodedError(
      "ANSWERS_DIFFER",
      "the rows were not changed. Rebuild them with a build that answers the log as it was answered; lockstep replay shows the difference",
    );
  }
  if (remade === "halted") {
    const position = await partial.keep(making);
    const next = `. Those up to position ${position} are rebuilt, in ${partial.directory}: start the next build, or repeat this command with it, and it goes on from there`;
    throw new Error(`the rows were not changed${position === 0 ? "" : next}`);
  }
  takeOver(directory, making);
  partial.remove();
  print(`rebuilt the rows up to position ${throughPosition}`);
}
