import { importBundled } from "@lockstep/host/node/bundle/bundle";
import { PARTITIONED_MODULE } from "@lockstep/host/node/partitioned-start";

// The divided application comes first: a process may use the bundle only if that is in it.
const divided = process.env[PARTITIONED_MODULE];
if (divided !== undefined) await importBundled(divided);
await importBundled(new URL("program.js", import.meta.url));
