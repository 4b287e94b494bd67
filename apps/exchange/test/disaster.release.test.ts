import { rmSync } from "node:fs";
import { LockstepClient } from "@lockstep/client";
import { listBases } from "@lockstep/cluster/backup/bases";
import { chunkName, readLogEnd } from "@lockstep/cluster/backup/log-chunks";
import type { NodeStatus } from "@lockstep/cluster/client/admin-messages";
import { allProtocolsOf } from "@lockstep/host/application";
import { openStore } from "@lockstep/host/features/backup/open-store";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { historyCaughtUp } from "@lockstep/test-kit/processes/node-request";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { S3_ENVIRONMENT, S3Server, seaweedMissing } from "@lockstep/test-kit/processes/s3-server";
import { until } from "@lockstep/test-kit/until";
import { afterAll, expect, test, vi } from "vitest";
import { application } from "../application.ts";

const key = "5a".repeat(32);
const HOUR_MS = 3_600_000;
const SHOW_ID = 50;
const realNow = Date.now;

/** Values for the required fields of queries. Other fields get 1. */
const values: Record<string, unknown[]> = {
  accountId: [1],
  assetId: [1, 2],
  marketId: [2],
  showId: [1, SHOW_ID],
  orderId: [],
  ticketId: [],
  paymentId: [],
  interval: ["day"],
  isReturn: [false],
  kind: ["mail"],
  side: ["buy"],
  text: ["Guest"],
  toUs: [(realNow() + 24 * HOUR_MS) * 1_000],
};

afterAll(async () => {
  Date.now = realNow;
  vi.unstubAllEnvs();
  await stopProcesses();
});

const clientOf = ({ url }: NodeProcess): LockstepClient => new LockstepClient({ urls: [url], key: "dev" });
const statusOf = async (node: NodeProcess): Promise<NodeStatus> =>
  (await node.query("cluster")).body as never;

async function backedUp(node: NodeProcess): Promise<void> {
  const { commitPosition } = await statusOf(node);
  await until(async () => {
    const { backup } = await statusOf(node);
    return backup!.position >= commitPosition && backup!.problem === undefined;
  }, "all is backed up");
}

async function createShow(client: LockstepClient): Promise<void> {
  const { chartId, assetId, payeeAccountId } = await client.query("ticketing.show", { showId: 1 });
  const prices = [1, 2, 3, 4].map((category) => ({ category, price: 2_000 }));
  const times = { startsAt: (realNow() + 240 * HOUR_MS) * 1_000, payLaterUs: HOUR_MS * 1_000 };
  await client.command("ticketing.create-show", {
    showId: SHOW_ID,
    name: "Othello",
    chartId,
    assetId,
    payeeAccountId,
    prices,
    ...times,
  });
  values["accountId"].push(payeeAccountId);
}

/** A deposit, a trade, a cancelled order, and two tickets on an invoice, of which one is returned. */
async function doBusiness(client: LockstepClient): Promise<void> {
  await client.command("accounts.deposit", { accountId: 1, assetId: 1, amount: 500 });
  const bid = { accountId: 1, marketId: 2, side: "buy", quantityLots: 1 } as const;
  await client.command("exchange.place-order", { ...bid, priceTicks: 65_100 });
  const { orderId } = await client.command("exchange.place-order", { ...bid, priceTicks: 64_000 });
  await client.command("exchange.cancel-order", { accountId: 1, orderId });

  const { accountId } = await client.command("accounts.open-account", { ownerPrincipalId: 1 });
  await client.command("ticketing.store-contact", {
    accountId,
    name: `Guest ${accountId}`,
    mail: `${accountId}@example.org`,
  });
  const { holdId } = await client.command("ticketing.hold-best-available", {
    showId: SHOW_ID,
    accountId,
    seatCount: 2,
  });
  const payBy = (Date.now() + 600_000) * 1_000;
  const { paymentId, amount } = await client.command("ticketing.write-invoice", {
    holdId,
    payBy,
    recipient: "A school",
  });
  await client.command("ticketing.report-payment", {
    paymentId,
    outcome: "captured",
    reference: "bank",
    amount,
  });
  const [kept, returned] = (await client.query("ticketing.tickets", { accountId })).tickets;
  await client.command("ticketing.return-tickets", { tickets: [{ ticketId: returned.ticketId }] });
  for (const [name, id] of Object.entries({ accountId, orderId, paymentId, ticketId: kept.ticketId })) {
    values[name].push(id);
  }
  values["orderId"].push(kept.orderId);
}

/** Asks every query of every contract and history, with each combination of the values. */
async function answersOf(node: NodeProcess): Promise<Record<string, unknown>> {
  await historyCaughtUp(node.url);
  const answers: Record<string, unknown> = {};
  for (const { contract } of allProtocolsOf(application)) {
    for (const [query, { fields }] of Object.entries(contract.queries)) {
      let paths = [`${contract.name}/${query.replaceAll(/(?<=.)[A-Z]/g, "-$&").toLowerCase()}?`];
      for (const [name, field] of Object.entries<{ kind: string; optional?: boolean }>(fields)) {
        if (
          field.optional === true ||
          "absent" in field ||
          field.kind === "group" ||
          name === "customFields"
        ) {
          continue;
        }
        const choices = values[name] ?? [1];
        paths = paths.flatMap((path) => choices.map((value) => `${path}${name}=${String(value)}&`));
      }
      for (const path of paths) {
        const { status, body } = await node.rawQuery(path);
        expect(status < 500 && status !== 400, `${path}: ${String(body["detail"])}`).toBe(true);
        delete body["isRestored"]; // Marks the payments that staff must reconcile.
        if (query === "Worth") delete (body["values"] as { timeUs?: number }[])[0]?.timeUs; // The time of the query.
        answers[path] = status === 200 ? body : body["code"];
      }
    }
  }
  return answers;
}

/** Reads the audit trail after a position, and its oldest command in the time machine. */
async function pastOf(node: NodeProcess, afterPosition: number): Promise<object> {
  const all = (await node.query("past/actions")).body["actions"] as { position: number }[];
  const actions = all.filter(({ position }) => position > afterPosition);
  const { body } = await node.query(`past/${actions.at(-1)!.position}`);
  return { actions, command: body["command"], reply: body["reply"], changes: body["changes"] };
}

test.skipIf(seaweedMissing)(
  "after two days of both products, expiry, a lost object and the loss of the disk, every query has its answer",
  async () => {
    for (const [name, value] of Object.entries({ ...S3_ENVIRONMENT, LOCKSTEP_BACKUP_KEY: key })) {
      vi.stubEnv(name, value);
    }
    const url = (await S3Server.start()).urlOf("venue");
    const store = await openStore({ url, key });
    const options = {
      application,
      data: makeDirectory(),
      args: ["--backup", url, "--backup-days", "1", "--log-level", "info"],
    };
    let node!: NodeProcess;
    for (const hoursAgo of [50, 25, 0]) {
      Date.now = () => realNow() - hoursAgo * HOUR_MS;
      node = await NodeProcess.startInProcess(options);
      if (hoursAgo === 50) await createShow(clientOf(node));
      await doBusiness(clientOf(node));
      await lockstep("snapshot", ...node.native);
      await until(() => node.output.includes("the backup has a new base"), "a snapshot is sent");
      await doBusiness(clientOf(node));
      if (hoursAgo > 0) await node.terminate();
    }
    const bases = await listBases(store);
    expect([bases.length, await store.has(chunkName(1))]).toEqual([2, false]);

    await backedUp(node);
    const lost = (await readLogEnd(store))!.name;
    await doBusiness(clientOf(node));
    await backedUp(node);
    await store.remove([lost]);
    await lockstep("backup", "verify", url); // It tells the node, unless that has found the gap already.
    await until(() => store.has(lost), "the lost object is back");
    await backedUp(node);
    const [answers, past] = [await answersOf(node), await pastOf(node, bases[1].position)];
    expect(answers["exchange/fills?accountId=1&"]).toHaveProperty("fills.length", 7);
    await node.terminate();
    rmSync(options.data, { recursive: true });

    const data = makeDirectory();
    const { stdout, stderr } = await lockstep("restore", url, "--into", data);
    expect(stdout + stderr).not.toContain("WARNING");
    const args = ["--cluster", /--cluster (\d+)/.exec(stdout)![1]];
    const restored = await NodeProcess.startInProcess({ application, data, args });
    expect(await pastOf(restored, bases[1].position)).toEqual(past);
    expect(await answersOf(restored)).toEqual(answers);
  },
);
