import { fileURLToPath } from "node:url";
import { hideSecretArguments } from "@lockstep/host/node-features";
import { runApplication } from "@lockstep/host/run-application";
import { reopenLogOnSignals, type Running, stopOnSignals } from "@lockstep/host/node/local-cluster/signals";
import { startError } from "@lockstep/host/node/start-error";
import { application } from "./application.ts";
import { parsePartitionsOptions } from "./options.ts";
import { nodeArguments } from "./partition-arguments.ts";
import { runPartitions } from "./run-partitions.ts";

/**
 * `--partition 2` runs nodes of one partition; `--partitions 4` runs all of them on this machine, with their gateway.
 */
const given = process.argv.slice(2);
if (given.some((argument) => /^--partitions(=|$)/.test(argument))) await runAll();
else {
  if (process.send !== undefined) process.once("disconnect", () => process.kill(process.pid, "SIGTERM"));
  // The nodes run this program, too.
  const main = fileURLToPath(new URL("main.js", import.meta.url));
  process.argv.splice(1, Infinity, main, ...nodeArguments(given));
  await runApplication(application);
}

async function runAll(): Promise<void> {
  let running: Running | undefined;
  reopenLogOnSignals(() => running);
  try {
    hideSecretArguments();
    running = await runPartitions(parsePartitionsOptions(process.argv));
    stopOnSignals(running);
  } catch (error) {
    console.error(startError(error));
    process.exit(1); // The partitions end with this process.
  }
}
