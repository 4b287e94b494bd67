import { prepareImports } from "@lockstep/host/launch";
import { PARTITIONED_MODULE } from "@lockstep/host/node/partitioned-start";

// A process may use the bundle only if the divided application is in it.
const divided = new URL(process.env[PARTITIONED_MODULE] ?? "application.js", import.meta.url);
const [program] = prepareImports(new URL("program.js", import.meta.url), divided);
await import(program);
