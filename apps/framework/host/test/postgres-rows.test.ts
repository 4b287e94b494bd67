import { group, i53, optional, personal, u32, u53, utf8 } from "@lockstep/domain/contract/fields";
import { Grid } from "@lockstep/gateway/client/units/grid";
import { expect, test } from "vitest";
import { accountReports } from "../features/balances/account-reports.ts";
import { CopyRows } from "../features/publish/postgres/copy-rows.ts";
import { connectionStringOf, parsePostgresUrl } from "../features/publish/postgres/postgres-address.ts";
import { PublishLag } from "../features/publish/publish-lag.ts";
import { withoutSecrets } from "../features/secret-arguments.ts";
import { notedEvent, tablesOfNotes } from "./noted-events.ts";

const assetId = u32("the asset");
const amount = i53("an amount", "minor units of the asset");

test("a service's own event has a table with codes, decimals and times, and without what is personal or secret", async () => {
  const declared = [
    { name: "deskName", type: "text" },
    { name: "diet", type: "text", personal: { since: 1 } },
    { name: "giftCode", type: "ascii", isSecret: true },
  ];
  const fields = {
    assetId,
    amount,
    priceCents: u53("a price", "cents"),
    dueAtUs: optional(u53("a moment", "microseconds since 1970")),
    eventStep: u32("a field with a taken name"),
    guest: personal(utf8(20, "a name")),
    customFields: { ...utf8(99, "custom"), format: "customFields", declared } as never,
    parts: group(2, "parts", { amount, guest: personal(utf8(20, "a name")) }),
  };
  const { all } = await tablesOfNotes(fields, [accountReports]);
  expect(
    all.map(
      ({ name, columns }) => `${name}: ${columns.map((each) => `${each.name} ${each.type}`).join(", ")}`,
    ),
  ).toEqual([
    "notes_noted: asset_id bigint, asset text, amount numeric, price numeric, due_at timestamp with time zone, " +
      "event_step_2 bigint, custom_desk_name text",
    "notes_noted_parts: amount numeric",
  ]);
  const withoutAsset = await tablesOfNotes({ amount }, [accountReports]);
  expect(withoutAsset.all[0].columns).toMatchObject([{ name: "amount_minor_units", type: "bigint" }]);
});

test.each([
  [1n, 1n, 2],
  [25n, 1n, 8],
  [7_000_000n, 3n, 8], // No decimal is exact.
  [10n ** 18n, 1n, 0],
])(
  "with a step of %d/%d at %d places, a column has the decimals of the API",
  async (step, divisor, places) => {
    const grid = new Grid("amount", step, divisor, places, "X");
    const tables = await tablesOfNotes({ assetId, amount }, [accountReports]);
    let askedCount = 0;
    const rows = new CopyRows(tables, async (questions) => {
      askedCount++;
      return questions.map(([, , value]) => grid.write(value));
    });
    for (const value of [0, 1, 2, 3, 999, 1_000_000_007, 4_294_967_294]) {
      const [[, line]] = await rows.of([notedEvent(1, { assetId: 1, amount: value })]);
      const [digits, exponent = "0"] = line.toString().trim().split("\t").at(-1)!.split("e-");
      expect([digits, exponent]).toEqual([`${BigInt(grid.write(value).replace(".", ""))}`, `${places}`]);
    }
    expect(askedCount).toBe(1);
  },
);

test("a password leaves the URL, and no error quotes it", () => {
  for (const url of ["postgres://me:s%40fe@db/venue", "postgres://me@db/venue?password=s%40fe"]) {
    const environment = {};
    expect(withoutSecrets([`--publish=${url}`], environment)).toEqual(["--publish=postgres://me@db/venue"]);
    expect(environment).toEqual({ PGPASSWORD: "s@fe" });
  }
  for (const password of ["se/cret", "12/cret", "12#cret", "12?cret", "%cret"]) {
    expect(() => withoutSecrets(["--publish", `postgres://me:${password}@db/venue`], {})).toThrow(
      /^(?!.*cret).*percent-encode/,
    );
  }
});

test("a server on another machine needs verified TLS, unless the operator says otherwise", () => {
  const modeOf = (url: string, environment = {}): string | null =>
    new URL(connectionStringOf(parsePostgresUrl(url), environment)).searchParams.get("sslmode");
  expect(modeOf("postgres://localhost/venue")).toBe("disable");
  expect(modeOf("postgres:///venue?host=/run/postgresql")).toBe("disable");
  expect(modeOf("postgres://db/venue")).toBe("verify-full");
  expect(modeOf("postgres://localhost/venue?host=db")).toBe("verify-full");
  expect(modeOf("postgres://", { PGHOST: "db" })).toBe("verify-full");
  expect(modeOf("postgres://db/venue", { PGSSLMODE: "disable" })).toBe("disable");
  expect(() => modeOf("postgres://db/venue?sslmode=prefer")).toThrow("sslmode takes one of");
  expect(() => modeOf("postgres://db/venue?shema=a")).toThrow("no parameter shema");
  expect(() => modeOf("postgres://db/venue?schema=a;b")).toThrow("a schema has");
});

test("the lag begins with the first command that waits, not with the last one that was published", () => {
  let nowMs = 0;
  let onChanged = (): void => {};
  const feed = { position: 5, onceChanged: (listener: () => void) => ((onChanged = listener), () => {}) };
  const lag = new PublishLag(feed, 5, () => nowMs);
  [nowMs, feed.position] = [3_600_000, 8];
  onChanged();
  nowMs += 2_000;
  expect(lag.figures).toEqual({ position: 5, lag: 3, lagSeconds: 2 });
  lag.reached(8, 0);
  expect(lag.figures).toEqual({ position: 8, lag: 0, lagSeconds: 0 });
});
