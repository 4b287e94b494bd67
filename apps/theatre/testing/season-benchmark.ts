// Prints the CPU time of the theatre's pages for a large season, beside a tenth of it: `npm run bench:season`.

import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { Role } from "@lockstep/domain/contract/context";
import { type ApplicationNode, startApplicationNode } from "@lockstep/host/application-node";
import { untilIdle } from "@lockstep/test-kit/until";
import { application } from "../application.ts";
import { type Office, officeFor } from "../site/office.ts";
import { announceSeason, openVenue, sellOrders } from "./season.ts";
import { Problem } from "@lockstep/gateway/problem";

const SIZES = [
  { showCount: 50, orderCount: 2_000 },
  { showCount: 500, orderCount: 20_000 },
];
/** Visitors share the pages of the programme for a second. A `#` becomes a new number, so each visit writes its page. */
const PAGES: Readonly<Record<string, string>> = {
  programme: "/?visit=#",
  "programme, shared": "/",
  "programme, search": "/?q=play+2&visit=#",
  "programme, month": "/calendar?visit=#",
  show: "/shows/1",
  "order search, one match": "/v1/ticketing/find-orders?text=guest+1234&pageSize=30",
  "order search, 30 matches": "/v1/ticketing/find-orders?text=gue&pageSize=30",
  "order search, by number": "/v1/ticketing/find-orders?text=1234",
  accounting: "/staff/money",
  "order page": "/v1/ticketing/order-record?orderId=1234",
};
/** All orders of the season are sold today, so the month's file has them all. It takes longer, and gets fewer visits. */
const MONTH_VISITS = 2;
const VISITS = 30;

let visitCount = 0;
const rows: Record<string, Record<string, number>> = {};
for (const { showCount, orderCount } of SIZES) {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-season-"));
  const node = await startIn(folder);
  try {
    const office = officeFor(node.gateway.app.cluster, { principalId: 1, roles: Role.Operator });
    const venue = await openVenue(office);
    await sellOrders(office, venue, await announceSeason(office, venue, { showCount }), orderCount);
    await waitForHistory(office);
    for (const [name, url] of Object.entries(PAGES)) {
      (rows[name] ??= {})[`${showCount} shows, ${orderCount} orders`] = await cpuMsOf(node, url);
    }
    const month = `/staff/money/month?account=${venue.payeeAccountId}&month=${new Date().toISOString().slice(0, 7)}`;
    (rows["month's file"] ??= {})[`${showCount} shows, ${orderCount} orders`] = await cpuMsOf(
      node,
      month,
      MONTH_VISITS,
    );
  } finally {
    await node.stop();
    rmSync(folder, { recursive: true });
  }
}
console.log("Mean CPU time of one request in ms, of all threads, after a warm-up");
console.table(rows);

/** The thread of the history would count too. */
async function waitForHistory(office: Office): Promise<void> {
  for (;;) {
    try {
      return void (await office.query("ticketing.payees", {}));
    } catch (error) {
      if (!(error instanceof Problem) || error.code !== "HISTORY_BEHIND") throw error;
      await setTimeout(500);
    }
  }
}

function startIn(folder: string): Promise<ApplicationNode> {
  const [site, data] = [join(folder, "site"), join(folder, "data")];
  mkdirSync(site);
  const network = { host: "127.0.0.1", port: 0, clientPort: 0 };
  const options = { node: 1, cluster: 1, site, data, demo: false, production: false };
  return startApplicationNode(application, { ...options, ...network, logLevel: "silent" });
}

async function cpuMsOf({ gateway: { app } }: ApplicationNode, url: string, visits = VISITS): Promise<number> {
  await untilIdle(1, 10); // At least a second: the site admits 100 pages in one.
  const visit = async (): Promise<void> => {
    const headers = { "accept-encoding": "gzip", "x-lockstep-key": "dev" };
    const { statusCode } = await app.inject({ url: url.replace("#", String(++visitCount)), headers });
    if (statusCode !== 200) throw new Error(`${url} answers with status ${statusCode}`);
  };
  for (let count = 0; count < visits; count++) await visit();
  const before = process.cpuUsage();
  for (let count = 0; count < visits; count++) await visit();
  const { user, system } = process.cpuUsage(before);
  return Math.round((user + system) / visits / 100) / 10;
}
