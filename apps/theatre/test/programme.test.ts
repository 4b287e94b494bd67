import { expect, test } from "vitest";
import type { Office } from "../site/office.ts";
import { Programme } from "../site/programme.ts";

/** Returns the programme of a follower that learns of show 1 only when it catches up. */
function laggingProgramme(): Programme {
  let isCurrent = false;
  const replies: Readonly<Record<string, object>> = {
    "ticketing.show": { name: "Othello", chartId: 1, assetId: 1 },
    "ticketing.chart": { sections: [] },
    "ticketing.price-bands": { bands: [] },
    "accounts.assets": { assets: [{ assetId: 1, code: "EUR", decimals: 2 }] },
  };
  const query = (path: string, { showId = 1 }, options?: { consistency: string }): Promise<object> => {
    isCurrent ||= options?.consistency !== "local";
    if (isCurrent && showId === 1) return Promise.resolve(replies[path]!);
    return Promise.reject(Object.assign(new Error("unknown"), { code: "UNKNOWN_SHOW" }));
  };
  return new Programme({ query } as unknown as Office, () => 0, "UTC");
}

test("a follower catches up before it calls a show unknown", async () => {
  expect((await laggingProgramme().performance(1)).show.name).toBe("Othello");
  await expect(laggingProgramme().performance(2)).rejects.toMatchObject({ code: "UNKNOWN_SHOW" });
});
