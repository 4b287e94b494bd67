import type { CommandCount, TrafficCounts } from "@lockstep/cluster/node/watches/traffic-counts";
import type { Protocol } from "@lockstep/domain/contract/protocol";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { numberReader } from "@lockstep/gateway/http/field-reader";
import { addCounters } from "@lockstep/gateway/metrics/gauges";
import type {} from "@lockstep/gateway/metrics/metrics"; // app.metrics
import { Counter } from "@prometheus-io/client";
import type { Application, EventCounter } from "../application.ts";

/** Adds the counts of commands, of rejections and of the features' events to `/metrics`. All labels come from the contracts. */
export function trafficMetrics(
  traffic: TrafficCounts,
  { protocols, features = [] }: Pick<Application, "protocols" | "features">,
): GatewayPlugin {
  return async ({ metrics: { registry }, cluster: { catalog } }) => {
    const commands = watchCommands(traffic, protocols);
    void new Counter({
      name: "lockstep_commands_total",
      help: "Commands that this node has put into the log as the leader, rejected or not, without retries.",
      labelNames: ["command"] as const,
      registers: [registry],
      collect() {
        this.reset();
        for (const [command, { count }] of commands) this.inc({ command }, count);
      },
    });
    void new Counter({
      name: "lockstep_rejections_total",
      help: "Those commands that were rejected, by code.",
      labelNames: ["command", "code"] as const,
      registers: [registry],
      collect() {
        this.reset();
        for (const [command, { rejections }] of commands) {
          for (const { schemaId, code, count } of rejections.values()) {
            this.inc({ command, code: catalog.rejectionLabel(schemaId, code) }, count);
          }
        }
      },
    });
    for (const counter of features.flatMap(({ counters = [] }) => counters)) {
      addCounters(registry, "", { [counter.name]: [counter.help, watchEvent(traffic, protocols, counter)] });
    }
  };
}

/** @returns the counts by path, such as `exchange.place-order` */
function watchCommands(traffic: TrafficCounts, protocols: readonly Protocol[]): Map<string, CommandCount> {
  const counts = new Map([["other", traffic.otherCommands]]);
  for (const { contract } of protocols) {
    for (const [name, { id }] of Object.entries(contract.commands)) {
      counts.set(`${contract.name}.${kebab(name)}`, traffic.watchCommand(contract.schemaId, id));
    }
  }
  return counts;
}

/** @returns a function that reads the count */
function watchEvent(
  traffic: TrafficCounts,
  protocols: readonly Protocol[],
  { name, event, sum }: EventCounter,
): () => number {
  for (const { contract, messages } of protocols) {
    const message = messages.find(
      (each) => each.kind === "event" && `${contract.name}.${kebab(each.name)}` === event,
    );
    if (message === undefined) continue;
    const field = sum === undefined ? undefined : message.definition.fields[sum];
    if (sum !== undefined && !isAmount(field)) {
      throw new RangeError(`counter ${name}: ${event} has no required, unsigned integer field ${sum}`);
    }
    const amountOf = sum === undefined ? undefined : numberReader(contract, message, sum);
    const watched = traffic.watchEvent(contract.schemaId, message.templateId, amountOf);
    return () => watched.count;
  }
  throw new RangeError(`counter ${name}: there is no event ${event}; write it like exchange.trade-executed`);
}

/** True for a field that every event has, and that cannot make a counter go down. */
function isAmount(field: { kind: string; optional?: boolean; since?: number } | undefined): boolean {
  if (field === undefined || field.optional === true || field.since !== undefined) return false;
  return ["u8", "u16", "u32", "u53"].includes(field.kind);
}
