import { expect, test } from "vitest";
import { OrderDraft } from "../../page/trade/ticket/order-draft.ts";

test("a stop has no price until one is typed into its own form", () => {
  const draft = new OrderDraft();
  draft.write("price", "105");
  draft.write("quantity", "3");
  draft.type.value = "stop";
  expect(draft.values.texts).toEqual({ price: "", quantity: "3" });
  draft.write("price", "97");
  expect(draft.values.texts.price).toBe("97");
  draft.type.value = "limit";
  expect(draft.values.texts.price).toBe("105");
});
