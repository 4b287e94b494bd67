import { expect, test, vi } from "vitest";

vi.stubGlobal("localStorage", { getItem: () => null });
vi.stubGlobal("addEventListener", () => undefined);
vi.stubGlobal("location", { origin: "http://127.0.0.1", hash: "" });

const { isReached } = await import("../../page/trade/background/price-alerts.ts");

test("an alert waits for the price to rise to it, or to fall to it", () => {
  const above = { marketId: 1, priceTicks: 100, rises: true };
  expect([isReached(above, [98, 99]), isReached(above, [99, 101, 98]), isReached(above, [])]).toEqual([
    false,
    true,
    false,
  ]);
  const below = { ...above, rises: false };
  expect([isReached(below, [101]), isReached(below, [101, 100])]).toEqual([false, true]);
});
