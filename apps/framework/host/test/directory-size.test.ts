import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, test } from "vitest";
import { DirectorySize } from "../node/files/directory-size.ts";

afterEach(stopProcesses);

test("a directory has the size of its files, and a missing one has size 0", async () => {
  const directory = makeDirectory();
  writeFileSync(join(directory, "segment"), "lockstep".repeat(1_024));
  expect(await new DirectorySize(directory).bytes()).toBeGreaterThanOrEqual(8_192);
  expect(await new DirectorySize(join(directory, "archive")).bytes()).toBe(0);
});
