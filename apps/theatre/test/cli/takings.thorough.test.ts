import { lockstep, makeDirectory } from "@lockstep/test-kit/processes/program";
import { expect, onTestFinished, test } from "vitest";
import { startNodeInProcess } from "../../../framework/host/test/node-in-process.ts";
import { application } from "../../application.ts";

test("a day of the takings begins at the hall's midnight", async () => {
  const data = makeDirectory();
  const node = await startNodeInProcess(application, { data });
  onTestFinished(() => node.stop());
  const cli = async (...words: string[]): Promise<string> =>
    (await lockstep("--data", data, ...words)).stdout;
  const firstDayIn = (table: string): string | undefined => /^1,.*?(\d{4}-\d\d-\d\d) /m.exec(table)?.[1];
  // At any time, the day in one of these zones is not that of UTC.
  for (const timeZone of ["Pacific/Kiritimati", "Pacific/Pago_Pago"]) {
    const operator = { principalId: 1, roles: 255 };
    const { body } = await node.gateway.app.cluster.query(operator, "ticketing.show", { showId: 1 });
    await node.gateway.app.cluster.send(operator, "ticketing.set-time-zone", {
      chartId: body["chartId"],
      timeZone,
    });
    const day = firstDayIn(await cli("takings", "--csv"))!;
    const next = Temporal.PlainDate.from(day).add({ days: 1 }).toString();
    expect(firstDayIn(await cli("takings", "--csv", "--from", day, "--to", next)), timeZone).toBe(day);
  }
});
