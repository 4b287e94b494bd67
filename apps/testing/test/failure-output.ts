import { beforeEach } from "vitest";
import { latestPrograms } from "../processes/program.ts";

// Vitest loads this file before each slow test file. A failure among processes rarely repeats, so it must explain itself.
beforeEach(({ onTestFailed }) => {
  onTestFailed(() => {
    for (const { child, lastWords } of latestPrograms()) {
      console.log(`${child.spawnargs.join(" ")}\n${lastWords}`);
    }
  });
});
