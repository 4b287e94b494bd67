import { existsSync, mkdtempSync, rmSync, statfsSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { addSwitchedMutants, mutateModules, switchMutant } from "./mutation.ts";
import { installRuntime } from "./runtime/install.ts";
import type { SystemScenario } from "./scenario.ts";
import type { ProcessSetup, SystemOutcome, SystemRequest } from "./seed-runner.ts";
import { World } from "./world.ts";

/* Runs seeds for a SeedRunner, one at a time. It is a process of its own, because it replaces much of Node. */

const { edits, switched, applicationUrl } = JSON.parse(process.argv[2]!) as ProcessSetup;
if (edits.length > 0) mutateModules(edits);
if (switched !== undefined) addSwitchedMutants(switched);
installRuntime();
const { runWorkersInline } = await import("./inline-workers.ts");
runWorkersInline();
(await import("./simulated-segment.ts")).simulateSegments();
(await import("./node-threads.ts")).simulateThreads();
// The first import of a module takes longer than later ones, which would change what the client sends in one frame.
await import("@lockstep/gateway/client/binary/binary-commands");
const { scenarios } = await (await import("./simulations.ts")).loadSimulation(applicationUrl);

// A container's memory disk may be too small for the nodes' logs.
const memory = existsSync("/dev/shm") ? statfsSync("/dev/shm") : undefined;
const scratch = memory !== undefined && memory.bavail * memory.bsize > 2 ** 30 ? "/dev/shm" : tmpdir();

async function run(request: SystemRequest): Promise<SystemOutcome> {
  const scenario: SystemScenario = scenarios.find(({ name }) => name === request.scenario)!;
  const directory = mkdtempSync(join(scratch, "lockstep-system-"));
  process.env["TMPDIR"] = directory; // A run may end before a tool has removed its files.
  switchMutant(request.mutant);
  const before = process.cpuUsage();
  const world = new World(request.seed, directory, request.isVerbose === true ? console.log : undefined);
  await world.play((same) => scenario.play(same));
  rmSync(directory, { recursive: true });
  const { user, system } = process.cpuUsage(before);
  const { violation, notes, counts, features } = world;
  return {
    request,
    violation: violation && { invariant: violation.invariant, message: violation.message },
    notes,
    counts,
    features,
    traceHash: world.network.trace,
    simulatedMs: world.nowMs,
    cpuMs: (user + system) / 1_000,
    residentBytes: process.memoryUsage.rss(),
  };
}

process.on("message", (request: SystemRequest) => {
  process.channel!.unref(); // The virtual clock waits until nothing keeps the real event loop alive.
  void run(request).then((outcome) => {
    process.channel!.ref();
    process.send!(outcome);
  });
});
process.on("disconnect", () => process.exit(0));
process.send!("ready");
