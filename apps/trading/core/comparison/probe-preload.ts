// Preloaded into the comparison's processes. domain/exchange/test/core-coverage.ts decides which outcomes count.
import { channel, subscribe } from "node:diagnostics_channel";
import { appendFileSync } from "node:fs";
import { register } from "node:module";
import { join } from "node:path";
import { Probes } from "./probes.ts";

const folder = process.env["CORE_PROBES"]!;
const outcomes = channel("lockstep:core:outcome");
const written = new Set<unknown>();

Object.assign(globalThis, { $probes: new Probes((outcome) => outcomes.publish(outcome)) });
register("./probe-loader.js", import.meta.url, { data: join(folder, "modules.json") });
subscribe("lockstep:core:compared", (outcome) => {
  // At once, because Vitest ends its workers with a signal.
  if (!written.has(outcome)) appendFileSync(join(folder, "seen.txt"), `${outcome as string}\n`);
  written.add(outcome);
});
