import { expect, test, vi } from "vitest";

vi.stubGlobal("localStorage", { getItem: () => null });
vi.stubGlobal("addEventListener", () => undefined);
vi.stubGlobal("location", { origin: "http://127.0.0.1", hash: "" });

const { withKey } = await import("../../page/trade/background/keys.ts");

test("a key belongs to one action: the action that had it before loses it", () => {
  const before = { buy: "b", sell: "s", cancelNewest: "x", cancelAll: "X" };
  expect(withKey(before, "sell", "b")).toEqual({ ...before, buy: "", sell: "b" });
  expect(withKey(before, "buy", "b")).toEqual(before);
});
