import { beforeEach } from "vitest";
import { latestOutputs } from "../processes/program.ts";

// Vitest loads this file before each slow test file. A failure among processes rarely repeats, so it must explain itself.
beforeEach(({ onTestFailed }) => {
  onTestFailed(() => {
    for (const output of latestOutputs()) console.log(output);
  });
});
