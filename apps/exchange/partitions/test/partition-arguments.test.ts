import { expect, test } from "vitest";
import { nodeArguments } from "../partition-arguments.ts";

test("data and cluster number of a partition's node follow from the partition, unless they are given", () => {
  const given = ["--node=1", "--partition", "3", "--no-demo"];
  expect(nodeArguments(given).join(" ")).toBe("--data data/partition-3 --cluster 3 --node=1 --no-demo");
  const own = ["--partition=3", "--data=logs", "--cluster", "7"];
  expect(nodeArguments(own).join(" ")).toBe("--data=logs --cluster 7");
});

test("each partition has a log of its own on NATS servers, also when the address names one", () => {
  const logOf = (...given: string[]): string | undefined => nodeArguments(["--partition=2", ...given]).at(-1);
  expect(logOf("--log", "nats://a:4222,b:4222")).toBe("nats://a:4222,b:4222");
  expect(logOf("--log", "nats://user:pass@a:4222/test")).toBe("nats://user:pass@a:4222/test-2");
  expect(logOf("--log=nats://a:4222/test")).toBe("--log=nats://a:4222/test-2");
});

test("each partition publishes to a schema of its own", () => {
  const given = ["--partition", "2", "--publish", "postgres://me@db/venue"];
  expect(nodeArguments(given).at(-1)).toBe("postgres://me@db/venue?schema=lockstep_2");
});
