import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { lockstep, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterAll, beforeAll, expect, test } from "vitest";
import { application } from "../../application.ts";

let http: string[];
beforeAll(async () => {
  http = [
    "--app",
    "theatre",
    "--url",
    (await NodeProcess.startInProcess({ application, args: ["--no-history"] })).url,
  ];
});
afterAll(stopProcesses);

test("an unknown show is refused in one line", async () => {
  const { code, stdout, stderr } = await lockstep(...http, "hold", "77", "--best", "2");
  expect([code, stdout, stderr]).toEqual([1, "", expect.stringMatching(/^UNKNOWN_SHOW: [^\n]+\n$/)]);
});

test("a sale at a time that the clocks skip begins when they have jumped", async () => {
  const announce = ["announce", "9", "--like", "1", "--name", "Late show", "--zone", "Europe/Berlin"];
  const show = await lockstep(...http, ...announce, "--on-sale", "2031-03-30T02:30");
  expect(show.stdout).toContain("show 9 is on sale from 2031-03-30T01:30:00.000Z");
});
