#!/usr/bin/env node
import { endIdleVerifiers } from "@lockstep/cluster/log/recovery/verifier-process";
import { useCompileCache } from "@lockstep/host/node/loading/compile-cache";
import { BuildCache } from "./build-cache.ts";
import { runCli } from "./run-cli.ts";

process.stdout.on("error", ({ code, message }: NodeJS.ErrnoException) => {
  if (code === "EPIPE") process.exit(0); // `lockstep log decode | head` has read enough.
  console.error(message);
  process.exit(1);
});

useCompileCache();
await runCli(process.argv.slice(2), process, new BuildCache());
endIdleVerifiers();
