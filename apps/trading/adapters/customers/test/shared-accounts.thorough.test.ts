import { Random } from "@lockstep/test-kit/drawing/random";
import { expect, test } from "vitest";
import { simulateSharedAccounts } from "../testing/shared-accounts/simulation.ts";

const SEEDS = Number(process.env["SHARED_ACCOUNTS_SEEDS"] ?? 4);

test(
  "blocks, debts and withdrawals keep their invariants while all features share the accounts",
  { timeout: SEEDS * 30_000 },
  () => {
    const seen = new Set<string>();
    for (let seed = 1; seed <= SEEDS; seed++) {
      simulateSharedAccounts(new Random(seed), {
        count: (what) => void seen.add(what),
        check(invariant, holds, detail) {
          if (!holds) throw new Error(`seed ${seed}: ${invariant}: ${detail()}`);
        },
      });
    }
    expect([...seen]).toEqual(
      expect.arrayContaining([
        "recalls",
        "shortfalls",
        "write-offs",
        "approvals refused",
        "payouts by file",
        "steps with several blocks",
      ]),
    );
  },
);
