import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { firstWordOfHash, solutionOf } from "../../page/site/proof.ts";

const hashOf = (text: string): number => createHash("sha256").update(text).digest().readUInt32BE(0);

test("a text has the hash that all others calculate for it, whatever its length is", () => {
  for (let length = 0; length < 140; length++) {
    const text = "a1.".repeat(50).slice(0, length);
    expect([length, firstWordOfHash(text)]).toEqual([length, hashOf(text)]);
  }
});

test("a solution begins with the challenge, and its hash with as many zero bits", () => {
  const solution = solutionOf("12.99.signature", 10, 0, 100_000)!;
  expect(solution).toMatch(/^12\.99\.signature\.\d+$/);
  expect(hashOf(solution) >>> 22).toBe(0);
  expect(solutionOf("12.99.signature", 32, 0, 10)).toBeUndefined();
});
