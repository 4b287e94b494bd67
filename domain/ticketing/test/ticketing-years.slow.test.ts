import { expect, test } from "vitest";
import { playFor, playMuseum } from "./ticketing-years.ts";

test("eight screens with five shows a day for three years need no more memory in the end", () => {
  const quarters = playFor(1_096, 40);
  console.log("shows, tickets, entities of a snapshot, after each quarter:", JSON.stringify(quarters));
  expect(quarters[3].slice(0, 2)).toEqual(quarters[1].slice(0, 2));
});

test("a museum with 32 slots a day needs no more memory after ten years", () => {
  const quarters = playMuseum(3_652);
  expect(quarters).toEqual(Array.from({ length: 4 }, () => [136, 46 * 64, 0]));
});
