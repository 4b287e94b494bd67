/** Program that signals stop. */
export interface Running {
  /** Stops in good order. */
  stop(): Promise<void>;
  /** Ends the other processes that it started, at once. */
  kill?(): void;
  /** Opens the log files again after they were renamed. */
  reopenLog(): void;
}

/** Time limit of a stop: longer than all its bounded waits together, and shorter than most supervisors wait. */
const STOP_MS_MAX = 25_000;
/**
 * Time within which two signals are one Ctrl-C: npm forwards to its child a signal that the terminal has sent to both.
 */
const SAME_SIGNAL_MS = 500;
const SHELL_CHECK_MS = 300;

/**
 * Opens log files again at SIGHUP, SIGUSR1 and SIGUSR2, which log rotation sends. Call it first of all: by default
 * SIGUSR1 opens Node's debugger to all users of the machine, and the others end the process.
 *
 * @param running returns undefined during the start
 */
export function reopenLogOnSignals(running: () => Running | undefined): void {
  for (const signal of ["SIGUSR1", "SIGUSR2"]) process.on(signal, () => running()?.reopenLog());
  // Other programs end by SIGPIPE when their output has no reader; a node continues.
  for (const output of [process.stdout, process.stderr]) output.on("error", () => {});
  process.on("SIGHUP", () => {
    // A closing terminal sends SIGHUP, too, and should end its programs.
    if (process.stdout.isTTY) process.kill(process.pid, "SIGTERM");
    else running()?.reopenLog();
  });
}

/**
 * Ends the process at SIGINT and SIGTERM: in good order at the first signal, at once at the second. A Ctrl-C in the
 * terminal also reaches the nodes of a local cluster; they ignore it, and the process that started them stops them.
 */
export function stopOnSignals(running: Running): void {
  let firstMs: number | undefined;
  const endAtOnce = (reason: unknown): never => {
    console.error(reason);
    running.kill?.();
    process.exit(1);
  };
  const begin = (): void => {
    if (firstMs !== undefined) return;
    firstMs = performance.now();
    setTimeout(
      endAtOnce,
      STOP_MS_MAX,
      `Forced exit: shutdown took longer than ${STOP_MS_MAX / 1_000} seconds.`,
    );
    running.stop().then(() => process.exit(0), endAtOnce);
  };
  const onSignal = (): void => {
    if (firstMs === undefined) begin();
    else if (performance.now() - firstMs > SAME_SIGNAL_MS) endAtOnce("Forced exit on the second signal.");
  };
  process.on("SIGTERM", onSignal);
  process.on("SIGINT", process.send === undefined ? onSignal : () => {});
  if (process.env["npm_command"] === "exec" && process.send === undefined) endWithShell(begin);
}

/**
 * Ends the process when its shell ends: `npx` starts a program through a shell, and forwards signals to that shell
 * only.
 */
function endWithShell(end: () => void): void {
  const shell = process.ppid;
  const check = (): void => {
    if (process.ppid !== shell) end();
  };
  setInterval(check, SHELL_CHECK_MS).unref();
}

/** Ends this process when the process that started it ends. Call it first of all: that may happen during the start. */
export function endWithStarter(): void {
  if (process.send === undefined) return;
  const end = (): boolean => process.kill(process.pid, "SIGTERM");
  if (process.connected) process.once("disconnect", end);
  else end();
}
