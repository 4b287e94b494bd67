import { beforeEach } from "vitest";

// Vitest loads this file before each test file. It tells `CostReporter` whose processes are the file's.
beforeEach(({ task }) => {
  task.file.meta.workerPid = process.pid;
});
