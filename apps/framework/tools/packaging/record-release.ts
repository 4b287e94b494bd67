import { recordRelease } from "./releases.ts";

/** `npm run record:release -- COMMIT`: records the modules and exports that later builds must keep. */
console.log(recordRelease(process.argv[2] ?? "HEAD"));
