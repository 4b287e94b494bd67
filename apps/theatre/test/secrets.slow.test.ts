import { request } from "@lockstep/test-kit/processes/node-request";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, test } from "vitest";
import { SECRETS, startWithWrongSecret } from "../../framework/host/test/wrong-secret.ts";

afterEach(stopProcesses);

test.each(SECRETS)("a member with another %s serves no page of the site", async (wrong) => {
  const { thirdUrl } = await startWithWrongSecret("apps/theatre/dist/main.js", wrong, [
    "--site",
    makeDirectory(),
  ]);
  expect((await request(`${thirdUrl}/readyz`, {})).status).toBe(503);
  expect((await fetch(`${thirdUrl}/tickets`)).status).toBe(503);
});
