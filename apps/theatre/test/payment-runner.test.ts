import { Problem } from "@lockstep/gateway/problem";
import { expect, onTestFinished, test } from "vitest";
import type { ChargeOutcome, PaymentProvider } from "../payments/payment-provider.ts";
import { reportOutcomes } from "../payments/payment-runner.ts";
import type { Office } from "../site/office.ts";

const outcome: ChargeOutcome = { paymentId: "5", outcome: "captured", reference: "pi_1", amount: 100 };

/** Connects a provider with an office that fails with these errors, and then accepts the report. */
function connect(failures: readonly Error[]) {
  const ending = new AbortController();
  onTestFinished(() => ending.abort());
  const seen = { sentCount: 0, logged: [] as string[] };
  const command = async (): Promise<object> => {
    const failure = failures[seen.sentCount++];
    if (failure !== undefined) throw failure;
    return {};
  };
  let listener!: (reported: ChargeOutcome) => Promise<void>;
  const provider: PaymentProvider = {
    onOutcome: (given) => void (listener = given),
    charge: async () => {},
    refund: async () => true,
  };
  const onError = (error: unknown): void => void seen.logged.push((error as Error).message);
  const options = { signal: ending.signal, isActive: () => false, onError };
  reportOutcomes({ command } as unknown as Office, provider, options);
  return { seen, report: () => listener(outcome), end: () => ending.abort() };
}

test("a refused report is logged, and not repeated", async () => {
  const { seen, report } = connect([new Problem("OUT_OF_RANGE", "The reference is too long.")]);
  await expect(report()).rejects.toMatchObject({ cause: { code: "OUT_OF_RANGE" } });
  expect(seen).toEqual({ sentCount: 1, logged: ["the report of charge pi_1 of payment 5 is refused"] });
});

test("a report is repeated through an outage, which is logged", async () => {
  const { seen, report } = connect([new Problem("NO_LEADER", "No leader.")]);
  await report();
  expect(seen).toEqual({ sentCount: 2, logged: [expect.stringContaining("is repeated")] });
});

test("a node that stops does not confirm a report that the log lacks", async () => {
  const { report, end } = connect([new Problem("SHUTTING_DOWN", "Stopping.")]);
  end();
  await expect(report()).rejects.toThrow("is not confirmed");
});
