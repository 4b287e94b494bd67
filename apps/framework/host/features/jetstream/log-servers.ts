import type { Logger } from "@lockstep/cluster/node/ports";
import type { StreamInfo } from "@nats-io/jetstream";
import type { LogConnection } from "./log-connection.ts";
import { raiseReplicas, REPLICAS, streamsOfLog } from "./log-stream.ts";
import { LOG_PARTS, settingsProblemOf } from "./stream-settings.ts";

const LOOK_MS = 5_000;

interface LogServersOptions {
  readonly log: Pick<LogConnection, "name" | "stream" | "manager">;
  readonly logger: Logger;
}

/**
 * Watches which NATS servers hold the log. Missing servers are named in this node's log. If there were too few servers
 * when the log was created, the writer adds replicas later.
 *
 * The log is as safe as the weakest of its stream and its two buckets: without the lease, nobody writes.
 */
export class LogServers {
  /** Servers that have the whole log now; 0 while none reports. */
  replicas = 0;
  /** Number of replicas that the log should have: 1 on a server outside a NATS cluster. */
  replicasWanted: number = REPLICAS;
  /** Servers of the log that are down or lack some of it; all of them while none reports. */
  serversAway = 0;
  isWriter: () => boolean = () => false;
  private readonly timer: NodeJS.Timeout;
  private isBusy = false;
  private lastText = "";

  constructor(private readonly options: LogServersOptions) {
    this.timer = setInterval(() => void this.look(), LOOK_MS);
    this.timer.unref();
    void this.look();
  }

  stop(): void {
    clearInterval(this.timer);
  }

  private async look(): Promise<void> {
    if (this.isBusy) return;
    this.isBusy = true;
    const { name, manager } = this.options.log;
    try {
      const streams = streamsOfLog(name);
      const infos = await Promise.all(streams.map((each) => manager.streams.info(each)));
      const info = infos.reduce((weakest, each) => (copiesOf(each) < copiesOf(weakest) ? each : weakest));
      const { num_replicas: made } = info.config;
      this.replicasWanted = info.cluster?.name === undefined ? 1 : Math.max(REPLICAS, made);
      this.replicas = copiesOf(info);
      this.serversAway = Math.max(0, made - this.replicas);
      // An administrator can edit a stream at any time.
      const problem = infos.map(({ config }, at) => settingsProblemOf(LOG_PARTS[at]!, config)).find(Boolean);
      if (problem === undefined) this.report(info);
      else this.say("error", {}, `${problem}. Correct it now: no node starts until then`);
      if (made < this.replicasWanted && this.isWriter()) {
        for (const each of streams) await raiseReplicas(manager, each);
      }
    } catch (error) {
      this.serversAway += this.replicas;
      this.replicas = 0;
      this.say("error", { error: String(error) }, "no NATS server can reach the log: commands wait");
    } finally {
      this.isBusy = false;
    }
  }

  private report(info: StreamInfo): void {
    const { name, num_replicas: made } = info.config;
    const away = serversAway(info);
    const { replicas, replicasWanted } = this;
    const facts = { replicas, replicasWanted };
    if (away.length > 0) {
      const names = away.join(", ");
      const text = `${replicas} of ${made} NATS servers have the whole log: ${names} is down or behind. Restart or replace it`;
      this.say("warn", { ...facts, away }, text);
    } else if (replicas < made) {
      const text = `${name} is set to ${made} replicas, but NATS has placed ${replicas}: if that lasts with all servers up, move the log to a new name with lockstep log export`;
      this.say("warn", facts, text);
    } else if (made < replicasWanted) {
      const text = `the log is on ${made} of ${replicasWanted} NATS servers, because the others were down when it was created: start them, and they get a copy`;
      this.say("warn", facts, text);
    } else if (made === 1) {
      this.say("warn", facts, "the log is on a single NATS server: if its disk fails, the log is lost");
    } else this.say("info", facts, `all ${made} NATS servers have the whole log`);
  }

  /** Logs each state once. */
  private say(level: "info" | "warn" | "error", facts: object, text: string): void {
    if (text !== this.lastText) this.options.logger[level](facts, text);
    this.lastText = text;
  }
}

/** Counts the servers that are listed, because a stream may have fewer than its setting says. */
function copiesOf(info: StreamInfo): number {
  const { cluster } = info;
  if (cluster?.name === undefined) return 1;
  return (cluster.leader ? 1 : 0) + (cluster.replicas?.length ?? 0) - serversAway(info).length;
}

function serversAway({ cluster }: StreamInfo): string[] {
  const others = cluster?.replicas ?? [];
  return others.filter(({ offline, current }) => offline || !current).map(({ name }) => name);
}
