import { expect, test } from "vitest";
import { hooksOf } from "./hooked-commands.ts";
import { playRandomExtensions } from "./random-extensions.ts";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { decodeTicketingReply } from "@lockstep/domain/ticketing/ticketing-messages";
import { simulateCluster } from "@lockstep/test-kit/simulator/cluster-simulation";
import type { WorkloadCommand } from "@lockstep/test-kit/simulator/workloads/workload";
import { ExtendedTicketingWorkload } from "../testing/workloads/extended-workload.ts";

const seedCount = Number(process.env["EXTENSION_SEEDS"] ?? 2);
const SEEDS_MAX = 30;

test("many random extensions meet every command that has hooks", () => {
  const hooked = [...hooksOf].flatMap(([name, hooks]) =>
    hooks.length > 0 && name !== "RefundsGoOn" ? [name] : [],
  );
  const missing = new Set([...hooked, "Noone", "Notwo", "OneFailed", "BadTwoSize"]);
  // Each new command of the contract changes the draws, so no fixed number of seeds meets them all.
  for (let nth = 0; nth < seedCount || (missing.size > 0 && nth < SEEDS_MAX); nth++) {
    // A snapshot after each step takes ten times as long, so seeds that only search are just replayed.
    const options = nth < seedCount ? {} : { variants: ["replay" as const] };
    for (const name of playRandomExtensions(nth + 2, 300, options)) missing.delete(name);
  }
  expect([...missing]).toEqual([]);
});

test.each([1, 2])(
  "real nodes with random extensions keep all invariants through faults (seed %i)",
  (seed) => {
    const codes: number[] = [];
    class Watched extends ExtendedTicketingWorkload {
      override onReply(command: WorkloadCommand, reply: Uint8Array): void {
        super.onReply(command, reply);
        const isOwn =
          new DataView(reply.buffer, reply.byteOffset).getUint16(4, true) === ticketingContract.schemaId;
        const answer = isOwn ? decodeTicketingReply(reply) : undefined;
        if (answer?.template === "Rejected") codes.push(answer.code);
      }
    }
    const result = simulateCluster(seed, { workload: new Watched(), seconds: 8, nodes: 3 });
    expect(result.violation?.message).toBeUndefined();
    expect(result.judged).toBeGreaterThan(0);
    const own = Object.values(ticketingContract.rejections).map(({ code }): number => code);
    expect(new Set(codes.filter((code) => !own.includes(code))).size).toBeGreaterThan(1);
  },
);
