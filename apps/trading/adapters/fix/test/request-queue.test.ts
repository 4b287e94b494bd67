import type { Markets } from "@lockstep/trading/client";
import { expect, test } from "vitest";
import { FixMessage } from "../codec/message.ts";
import { RequestQueue } from "../orders/request-queue.ts";
import type { Request } from "../session/answers.ts";

test("requests wait for the lists before them, and reports begin only behind all of them", async () => {
  const queue = new RequestQueue();
  const steps: string[] = [];
  const handler = queue.ordered(
    async ({ message }) => {
      steps.push(message.type);
      await new Promise(setImmediate);
      if (message.type === "E") steps.push("placed");
    },
    ({ type }) => type === "E",
  );
  const handling = ["E", "E", "F"].map(async (type) =>
    handler({ message: FixMessage.parse(`35=${type}\x01`) } as Request, {} as Markets),
  );
  queue.afterWaiting(() => steps.push("reports"));
  await Promise.all(handling);
  expect(steps).toEqual(["E", "placed", "E", "placed", "F", "reports"]);
});
