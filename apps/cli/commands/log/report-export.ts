import { Catalog } from "@lockstep/gateway/catalog";
import { type Api, LockstepError } from "@lockstep/gateway/client";
import { csvTable } from "@lockstep/gateway/http/csv";
import { checkComplete } from "@lockstep/gateway/requests/complete-rows";
import { nextPageOf, rowsMaxOf } from "@lockstep/gateway/requests/next-page";
import { listsOf, rowsIn } from "@lockstep/gateway/requests/reply-lists";
import { allProtocolsOf, type Application } from "@lockstep/host/application";
import type { Report, ReportRow, ReportSource } from "@lockstep/host/ports/reports";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import { write } from "../../output/written-table.ts";

export interface ReportOptions {
  readonly from?: number;
  readonly to?: number;
  readonly jsonLines?: true;
}

const PAGE_ROWS = 1_000;

export async function reportNamed({ reports = [] }: Application, name: string): Promise<Report | undefined> {
  const all = (await Promise.all(reports.map((load) => load()))).flatMap(({ views }) => views);
  return all.find((report) => report.name === name.toLowerCase().replaceAll("-", "_"));
}

/** Writes a report of the whole venue to the standard output. */
export async function exportReport(
  cluster: NamedCluster,
  report: Report,
  options: ReportOptions,
): Promise<void> {
  const { columns } = report;
  let page: ReportRow[] = [];
  let isFirst = true;
  const writePage = async (mayGoOn: boolean): Promise<void> => {
    if (options.jsonLines === true) {
      await write(page.map((row) => `${JSON.stringify(row, [...columns])}\n`).join(""));
    } else {
      const table = csvTable(columns, page, mayGoOn);
      await write(isFirst ? table : table.slice(table.indexOf("\r\n") + 2));
    }
    [page, isFirst] = [[], false];
  };
  for await (const row of report.rows(await sourceOf(cluster, options))) {
    if (page.push(row) === PAGE_ROWS) await writePage(true);
  }
  await writePage(false);
}

async function sourceOf(
  cluster: NamedCluster,
  { from = 0, to = Number.MAX_SAFE_INTEGER - 1 }: ReportOptions,
): Promise<ReportSource> {
  const client = await cluster.gatewayClient<Api>();
  const catalog = new Catalog(allProtocolsOf(cluster.application));
  return {
    period: { fromUs: from, toUs: to },
    lookUp: (query, fields) =>
      client.query(query, fields as never).then(
        (reply) => reply as never,
        (error: unknown) => {
          if (error instanceof LockstepError && error.status === 404) return undefined;
          throw error;
        },
      ),
    async *list<Row>(query: string, given: object = {}) {
      const entry = catalog.request("query", query);
      const [list] = listsOf(entry);
      const size = "pageSize" in entry.fields ? { pageSize: Math.min(PAGE_ROWS, rowsMaxOf(entry)) } : {};
      const fields: Record<string, unknown> = { ...size, ...given };
      for (;;) {
        const body = (await client.query(query, fields)) as ReportRow;
        checkComplete(body, from);
        yield* rowsIn(body, list) as Row[];
        const next = nextPageOf(entry, fields, body, list);
        if (next === undefined) return;
        Object.assign(fields, next);
      }
    },
  };
}
