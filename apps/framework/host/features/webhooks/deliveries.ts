import { setTimeout as delay } from "node:timers/promises";
import type { LogCut } from "@lockstep/cluster/client/admin-messages";
import { compiledBeside } from "@lockstep/cluster/compiled-beside";
import { wholePosition } from "@lockstep/cluster/history/history";
import { readerFindings, type RetirementFindings } from "@lockstep/cluster/node/administration/retirement";
import { Role } from "@lockstep/domain/contract/context";
import { logIdOf } from "@lockstep/gateway/requests/log-id";
import type { FastifyInstance } from "fastify";
import { EventThread } from "../../history/event-thread.ts";
import type {} from "../../node/node-plugin.ts"; // app.eventSource
import type { Batch } from "./channel-reader.ts";
import type { FromReader, ReaderThreadData, ToReader } from "./webhook-reader.ts";
import { BATCH_EVENTS_MAX, WAITING_MAX, type Webhook } from "./webhooks-service.ts";

const NODE = { principalId: 0, roles: Role.Operator | Role.Gateway };
const LOOK_MS = 250;
const RETRY_MS = 1_000;

type Reader = EventThread<ToReader, FromReader>;

/** Turns events into effects: on the leader, each webhook has a thread that reads from the place that the log has for it. */
export class Deliveries {
  private readonly readers = new Map<string, Reader>();
  private readonly stopping = new Set<Promise<void>>();
  private listProblem: string | undefined;
  /** By webhook, until the log has moved its cursor. */
  private readonly queueProblems = new Map<
    string,
    { readonly after: Batch["after"]; readonly problem: string }
  >();
  private isClosed = false;
  private running: Promise<void> | undefined;

  constructor(private readonly app: FastifyInstance) {}

  start(): void {
    this.app.tasks.watch("webhooks", () => {
      const parts = [...this.readers.values(), ...this.queueProblems.values()];
      return this.listProblem ?? parts.find(({ problem }) => problem !== undefined)?.problem;
    });
    this.app.eventSource.beforeRetirement(({ cut }) => this.checkRetirement(cut));
    this.running = this.run();
  }

  async close(): Promise<void> {
    this.isClosed = true;
    await this.running;
    for (const webhookId of this.readers.keys()) this.stop(webhookId);
    await Promise.all(this.stopping);
  }

  private async run(): Promise<void> {
    while (!this.isClosed) {
      await this.follow().catch((error: unknown) => {
        this.listProblem = `the webhooks cannot be read: ${String(error)}`;
        this.app.log.warn({ err: error }, "the webhooks cannot be read");
      });
      await delay(LOOK_MS);
    }
  }

  private async follow(): Promise<void> {
    const webhooks = this.isOurs ? await this.list() : [];
    const ids = new Set(webhooks.map(({ webhookId }) => webhookId));
    this.listProblem = undefined;
    for (const [id, { after }] of this.queueProblems) {
      const now = webhooks.find(({ webhookId }) => webhookId === id);
      if (now?.position !== after.position || now.step !== after.step) this.queueProblems.delete(id);
    }
    for (const webhookId of this.readers.keys()) if (!ids.has(webhookId)) this.stop(webhookId);
    for (const webhook of webhooks) if (!this.readers.has(webhook.webhookId)) this.read(webhook);
  }

  /** Makes the readers save their places after the cut, so that no later leader reads the log before it. */
  private async checkRetirement(cut: LogCut | undefined): Promise<RetirementFindings> {
    if (cut === undefined || !this.isOurs) return { obstacles: [] };
    const obstacles = (await this.list()).flatMap((webhook) => {
      const { webhookId, waiting, url } = webhook;
      const reader = this.readers.get(webhookId);
      reader?.tell({ kind: "savePlace", position: cut.position });
      const problem =
        waiting + BATCH_EVENTS_MAX > WAITING_MAX
          ? `${waiting} events wait for ${url}; repair the receiver, or remove the webhook`
          : (reader?.problem ?? this.queueProblems.get(webhookId)?.problem);
      return readerFindings(`webhook ${webhookId}`, wholePosition(webhook), problem, cut).obstacles;
    });
    return { obstacles };
  }

  /** A paused cluster queues, too, so that its operator sees what would be posted. */
  private get isOurs(): boolean {
    const { cluster, eventSource } = this.app;
    return cluster.port.status().role === "leader" && eventSource.isActive("webhooks");
  }

  private async list(filter: { readonly webhookId?: string } = {}): Promise<Webhook[]> {
    const read = { consistency: "local" } as const;
    const { body } = await this.app.cluster.query(NODE, "webhooks.list-webhooks", filter, read);
    return body["webhooks"] as Webhook[];
  }

  private read({ webhookId, channel, key, position, step }: Webhook): void {
    const { threadData, openFeed } = this.app.eventSource;
    const logId = logIdOf(this.app.cluster.port.status());
    const after = { position, step };
    const data: ReaderThreadData = { ...threadData(), choice: { channel, key, logId, after } };
    const path = compiledBeside(import.meta.url, "reader-thread.js");
    const name = `webhook ${webhookId}`;
    const reader: Reader = new EventThread(
      { name, path, data: () => data, feed: openFeed(), gatherMs: 0, logger: this.app.log },
      ({ batch }) => void this.queue(webhookId, reader, batch),
    );
    this.readers.set(webhookId, reader);
    reader.start();
  }

  /** After any failure the log knows how far the webhook is, so a new reader begins there. */
  private async queue(webhookId: string, reader: Reader, { after, through, bodies }: Batch): Promise<void> {
    const isCurrent = (): boolean => this.readers.get(webhookId) === reader;
    try {
      while (isCurrent() && !(await this.hasRoom(webhookId, bodies.length))) await delay(LOOK_MS);
      if (!isCurrent()) return;
      await this.app.cluster.send(NODE, "webhooks.queue-webhook-events", {
        webhookId,
        afterPosition: after.position,
        afterStep: after.step,
        position: through.position,
        step: through.step,
        bodies: bodies.join("\n"),
      });
      if (isCurrent()) reader.tell({ kind: "queued" });
    } catch (error) {
      if (!isCurrent()) return;
      this.queueProblems.set(webhookId, {
        after,
        problem: `events of webhook ${webhookId} are not queued: ${String(error)}`,
      });
      this.app.log.warn({ webhookId, err: error }, "events of a webhook were not queued; reading them again");
      await delay(RETRY_MS, undefined, { ref: false });
      if (isCurrent()) this.stop(webhookId);
    }
  }

  private async hasRoom(webhookId: string, count: number): Promise<boolean> {
    const [webhook] = await this.list({ webhookId });
    return webhook !== undefined && webhook.waiting + count <= WAITING_MAX;
  }

  private stop(webhookId: string): void {
    const stopped = this.readers.get(webhookId)!.stop();
    this.readers.delete(webhookId);
    this.stopping.add(stopped);
    void stopped.then(() => this.stopping.delete(stopped));
  }
}
