/** Later versions of V8 have a second compiler and other options, and refuse that of Node 20. */
const LATE_OPTIMIZATION = process.versions.node.startsWith("20.")
  ? ["--interrupt-budget=1000000"]
  : ["turbofan=20000", "maglev=3000", "osr=3000", "maglev-osr=750"].map(
      (count) => `--invocation-count-for-${count}`,
    );

/**
 * Services reserve their tables outside the heap, mostly untouched. V8 starts a full collection for each 64 MiB of them, for half
 * of the heap's limit, and when a process is idle. That was a tenth of the time of tests that start many nodes.
 */
const FEW_FULL_COLLECTIONS = [
  ...(process.versions.node.startsWith("24.") ? ["--external-memory-accounted-in-global-limit"] : []),
  "--max-old-space-size=16384",
  "--no-memory-reducer",
];

/** For workers and the programs that tests start, where they save a fifth of a start's CPU time. */
export const SHORT_RUN_OPTIONS: readonly string[] = [
  // V8 optimizes a function when it has run for longer: most tests are over by then, and a third of their time went into it.
  ...LATE_OPTIMIZATION,
  ...FEW_FULL_COLLECTIONS,
  // The workers keep all processors busy: further threads for the garbage collector only cost.
  "--single-threaded-gc",
  // Fewer collections, and no full one during a start. Functions stay compiled.
  "--min-semi-space-size=16",
  "--initial-old-space-size=256",
  "--no-flush-bytecode",
];

/** For Vitest's workers, and the simulator's, where they save a third of the first seeds' CPU time. */
export const WORKER_OPTIONS: readonly string[] = [
  ...SHORT_RUN_OPTIONS,
  // Still fewer collections.
  "--min-semi-space-size=32",
  "--max-semi-space-size=32",
  "--initial-old-space-size=1024",
  // Unoptimized code spends its time in V8's builtins, which huge pages make cheaper to reach.
  "--use-largepages=silent",
];
