import { expect, onTestFinished, test } from "vitest";
import { besidePostgres } from "../bench/postgres/postgres-comparison.ts";
import { postgresFolder } from "@lockstep/test-kit/processes/postgres-server";
import { hotTransfers } from "../framework/transfers.ts";
import { Workplace } from "../workplace.ts";

test.skipIf(postgresFolder() === undefined)(
  "Lockstep and PostgreSQL both take every keyed transfer",
  async () => {
    const workplace = new Workplace();
    onTestFinished(() => workplace.close());
    const options = { seconds: 0.2, kills: 0, nodeFlags: [] };
    const { figures, text } = await besidePostgres(hotTransfers)(options, { workplace, tell() {} });
    expect(figures).toMatchObject({ lockstep: { non2xx: 0 }, postgres: { non2xx: 0 } });
    expect(text).toMatch(/one account: [\d.]+ times PostgreSQL/);
  },
);
