import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { query } from "@lockstep/test-kit/processes/node-request";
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

test("an event like another has its products, and needs a beginning for their times", async () => {
  const announce = ["announce", "10", "--like", "99", "--name", "Again", "--on-sale", "2031-03-01T10:00Z"];
  expect((await lockstep(...http, ...announce)).stderr).toContain(
    "sells products, whose times need --begins",
  );
  await lockstep(...http, ...announce, "--begins", "2031-05-01T09:00Z");
  const { body } = await query(http.at(-1)!, "ticketing/products?showId=10");
  expect(body["products"]).toContainEqual(expect.objectContaining({ productNumber: 9 }));
  expect((await lockstep(...http, "takings")).stdout).toContain("Again");
});
