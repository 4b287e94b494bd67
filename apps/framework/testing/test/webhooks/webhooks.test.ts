import { Role } from "@lockstep/domain/contract/context";
import { Catalog } from "@lockstep/gateway/catalog";
import { expect, test } from "vitest";
import { messageIdOf, retryAfterMs } from "@lockstep/host/features/webhooks/standard-webhooks";
import { targetOf } from "@lockstep/host/features/webhooks/webhooks-plugin";
import { webhooksService } from "@lockstep/host/features/webhooks/webhooks-service";
import { application } from "../../ticker/application.ts";

const catalog = new Catalog(application.protocols);
const good = { url: "https://example.com/hook", channel: "ticker.notes" };

test("a key may be a number or absent", () => {
  expect(targetOf({ ...good, key: 7 }, catalog)).toEqual({ ...good, key: "7" });
  expect(targetOf(good, catalog)).toEqual({ ...good, key: "" });
});

test.each([
  [undefined, "url must begin"],
  [{ ...good, url: "example.com/hook" }, "url must begin"],
  [{ ...good, url: "file:///hook" }, "url must begin"],
  [{ ...good, url: "https://ann:secret@example.com" }, "must not contain a user name or password"],
  [{ ...good, channel: "notes" }, "ticker.notes"],
  [{ ...good, key: "seven" }, "has a desk as its key"],
  [{ ...good, key: null }, "has a desk as its key"],
  [{ ...good, desk: 7 }, "but no desk"],
])("the target %j is refused with its cause", (body, cause) => {
  expect(() => targetOf(body, catalog)).toThrow(cause);
});

test("no client can add an unchecked webhook or make up its events", () => {
  const { commands } = webhooksService.protocols![0].contract;
  const open = Object.keys(commands).filter((name) => commands[name].roles !== Role.Gateway);
  expect(open).toEqual(["RemoveWebhook"]);
});

test("a restored cluster gives an old event the same id, and its own event at that place another", () => {
  const event = { timestamp: "2026-03-02T09:30:00.000Z", place: "81.2", logId: "1" };
  const idOf = (changes: object): string => messageIdOf(4, JSON.stringify({ ...event, ...changes }));
  expect(idOf({ logId: "77" })).toBe(idOf({}));
  expect(idOf({ logId: "77", timestamp: "2026-03-02T11:00:00.000Z" })).not.toBe(idOf({}));
  expect(idOf({})).toMatch(/^\w+$/);
});

test.each([
  [{ "retry-after": "120" }, 120_000],
  [{ "retry-after": "Mon, 02 Mar 2026 09:35:00 GMT" }, 300_000],
  [{ "retry-after": "Monday, 02-Mar-26 09:35:00 GMT" }, 300_000],
  [{ "retry-after": "Mon Mar  2 09:35:00 2026" }, 300_000],
  [{ "retry-after": "Mon, 02 Mar 2026 09:01:00 GMT", date: "Mon, 02 Mar 2026 09:00:00 GMT" }, 60_000],
  [{ "retry-after": "Mon, 02 Mar 2026 09:01:00 GMT" }, 0],
  [{ "retry-after": "9".repeat(400) }, 86_400_000],
  [{ "retry-after": "-5" }, 0],
  [{ "retry-after": "soon, in 2099" }, 0],
  [{}, 0],
])("the headers %j ask for a wait of %i ms", (headers, delayMs) => {
  expect(retryAfterMs(headers, Date.parse("2026-03-02T09:30:00Z"))).toBe(delayMs);
});
