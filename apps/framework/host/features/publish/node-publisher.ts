import { compiledBeside } from "@lockstep/cluster/compiled-beside";
import { wholePosition } from "@lockstep/cluster/history/history";
import { readerFindings } from "@lockstep/cluster/node/administration/retirement";
import type { RunningNode } from "@lockstep/cluster/node/start-node";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { addGauges } from "@lockstep/gateway/metrics/gauges";
import type {} from "@lockstep/gateway/metrics/metrics"; // app.metrics
import { servicesModuleOf } from "../../application.ts";
import type { NodeHooks, NodeSetup } from "../../feature.ts";
import { EventThread } from "../../history/event-thread.ts";
import type { InstrumentTexts } from "./postgres/instrument-texts.ts";
import { isPostgresUrl } from "./postgres/postgres-address.ts";
import { PublishLag } from "./publish-lag.ts";
import type { FromPublisher, PublishThreadData, ToPublisher } from "./publish-worker.ts";
import { readPublished } from "./published-note.ts";

const PAUSE_CHECK_MS = 200;
/** Time for which events are collected for one transaction. */
const POSTGRES_GATHER_MS = 200;

/** Publishes events under `--publish`. A restored cluster publishes nothing until an operator resumes its effects. */
export function publishHooks(setup: NodeSetup): NodeHooks {
  const { application, directory, logger, options } = setup;
  const { publish: address } = options;
  if (address === undefined) return { addRoutes: (app, node) => app.register(lagMetrics(node)) };
  let publisher: EventThread<ToPublisher, FromPublisher>;
  let textsOf: InstrumentTexts;
  let pauseWatch: NodeJS.Timeout | undefined;
  const onReady = (node: RunningNode): void => {
    if (node.node.report.isPaused) pauseWatch = setTimeout(onReady, PAUSE_CHECK_MS, node).unref();
    else publisher.start();
  };
  return {
    onStarted(node) {
      const { report } = node.node;
      const feed = node.openFeed();
      const lag = new PublishLag(feed, wholePosition(readPublished(directory)));
      const data: PublishThreadData = {
        address,
        passwordFile: options.publishPasswordFile,
        acceptedGapAfter: options.publishSkipAfter,
        clusterId: node.status().clusterId,
        directory,
        application: servicesModuleOf(application).url,
      };
      const path = compiledBeside(import.meta.url, "publish-worker.js");
      const gatherMs = isPostgresUrl(address) ? POSTGRES_GATHER_MS : 0;
      const thread = { name: "publishing", path, data: () => data, feed, gatherMs, logger };
      publisher = new EventThread(thread, (word) => {
        if (word.kind === "progress") return lag.reached(word.position, word.timeUs);
        const answer = (texts: ToPublisher["texts"]): void =>
          publisher.tell({ kind: "texts", id: word.id, texts });
        void textsOf(word.questions).then(answer, ({ message }: Error) =>
          answer(new Error(`the cluster cannot be asked for symbols and decimals: ${message}`)),
        );
      });
      report.publishing = () => (report.isPaused ? undefined : lag.figures);
      report.tasks.watch("publish", () => publisher.problem);
      report.retirementChecks.push(({ cut }) => {
        const problem = report.isPaused ? "it is paused until lockstep effects resume" : publisher.problem;
        return readerFindings("publishing", wholePosition(readPublished(directory)), problem, cut);
      });
    },
    async addRoutes(app, node) {
      await app.register(lagMetrics(node));
      if (!isPostgresUrl(address)) return;
      const { EventTables } = await import("./postgres/event-tables.ts");
      const { instrumentTextsOf } = await import("./postgres/instrument-texts.ts");
      textsOf = instrumentTextsOf(await EventTables.of(application), app.cluster);
    },
    onReady,
    onStopping: () => clearTimeout(pauseWatch),
    stop: () => publisher.stop(),
  };
}

/** Without `--publish`, the gauges have no samples. */
function lagMetrics({ node: { report } }: RunningNode): GatewayPlugin {
  return async (app) => {
    addGauges(app.metrics.registry, "lockstep_publish_", {
      lag_commands: ["Applied commands whose events are not published yet.", () => report.publishing()?.lag],
      lag_seconds: ["Time for which the oldest of them has waited.", () => report.publishing()?.lagSeconds],
    });
  };
}
