import { expect, test } from "vitest";
import { parsePartitionsOptions } from "../options.ts";

test("pages of named sites call the gateway, and other options are the nodes'", () => {
  const line = "node main.js --partitions 2 --rate-limit 50 --allow-origin http://localhost:5173";
  const { allowOrigin, nodeArguments } = parsePartitionsOptions(line.split(" "));
  expect(allowOrigin).toEqual(["http://localhost:5173"]);
  expect(nodeArguments).toEqual(["--rate-limit", "50"]);
});
