// The demo's bank and provider. They send the commands that a statement or a real provider would cause.
import { objectOf } from "@lockstep/gateway/documentation/route-replies";
import { randomInt, randomUUID } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import { Problem } from "@lockstep/gateway/problem";
import { onlyInDemo } from "@lockstep/host/node/node-plugin";
import { EffectFailed, type EffectFunctions } from "@lockstep/host/ports/effect-functions";
import { HOUSE_PRINCIPAL_ID } from "@lockstep/host/ports/demo-data";
import type { FastifyInstance } from "fastify";
import { Role } from "@lockstep/host/index";
import type { Simulation } from "../api.ts";
import { AMOUNT, ID, Requests, routeSchema } from "../routes/requests.ts";
import { customersExtension } from "../service/extension.ts";
import { dayOf } from "../service/days.ts";

const PENDING_MS = 3_000;

/** @param mayBeDemo false if the node's options rule a demo out */
export async function simulatedProvider(app: FastifyInstance, mayBeDemo: boolean): Promise<void> {
  const hidden: object = { hide: true };
  app.get("/v1/customers/provider", { schema: hidden, config: { access: "public" } }, async () => ({
    isSimulated: mayBeDemo && app.simulators.mayRun,
  }));
  if (mayBeDemo) await app.register(onlyInDemo(simulationRoute));
}

export function simulatedAddresses({ simulators }: FastifyInstance): EffectFunctions {
  const run = async ({ accountId, assetCode }: { accountId: number; assetCode: string }): Promise<object> => {
    if (!(await simulators.confirm())) {
      throw new EffectFailed("this venue has no provider of deposit addresses");
    }
    return { address: `simulated-${assetCode.toLowerCase()}-${accountId}` };
  };
  return { contract: customersExtension.protocols[0]!.contract, functions: { CreateAddress: { run } } };
}

async function simulationRoute(app: FastifyInstance): Promise<void> {
  const action = { enum: ["deposit", "reverse", "pay", "bounce"] };
  app.post<{ Body: Simulation }>("/v1/customers/simulate", {
    schema: routeSchema(
      "simulate",
      "Only in the demo: pays in, reverses the last deposit, pays withdrawals, or returns the last one.",
      objectOf({}),
      "body",
      { action, accountId: ID, assetId: ID },
      { amount: AMOUNT },
    ),
    config: { access: { right: "session" } },
    async handler({ body, principal }) {
      await new Requests(app.cluster, principal).ask("customers.customer", { accountId: body.accountId }); // Rejects others.
      await simulate(
        new Requests(app.cluster, { principalId: HOUSE_PRINCIPAL_ID, roles: Role.Operator }),
        body,
      );
      return {};
    },
  });
}

async function simulate(
  house: Requests,
  { action, accountId, assetId, amount = 0 }: Simulation,
): Promise<void> {
  const isBank = (await house.methodOf(assetId)).iban !== "";
  const enter = (entry: {
    amount: number;
    accountId?: number;
    withdrawalId?: string;
    isPending?: boolean;
  }): Promise<unknown> =>
    house.report("customers.book-statement-entry", {
      assetId,
      day: dayOf(Date.now() * 1_000),
      text: "Simulated",
      contentId: randomInt(2 ** 47),
      ...entry,
    });
  const report = (
    status: "pending" | "credited" | "reversed",
    deposit: { amount: number; reference: string },
  ): Promise<unknown> =>
    isBank
      ? enter({
          accountId,
          amount: status === "reversed" ? -deposit.amount : deposit.amount,
          isPending: status === "pending",
        })
      : house.report("customers.report-deposit", {
          accountId,
          assetId,
          status,
          amount: deposit.amount,
          reference: deposit.reference,
        });
  const newest = <Each extends { assetId: number; status: string }>(
    all: readonly Each[],
    status: string,
    missing: string,
  ): Each => {
    const found = all.find((each) => each.assetId === assetId && each.status === status);
    if (found === undefined) throw new Problem("INVALID_PARAMETER", `There is no ${missing} in this asset.`);
    return found;
  };

  if (action === "deposit") {
    const deposit = { amount, reference: `simulated/${randomUUID().slice(0, 13)}` };
    await report("pending", deposit);
    await delay(PENDING_MS);
    await report("credited", deposit);
  } else if (action === "reverse") {
    const { deposits } = await house.ask("customers.customer-deposits", { accountId });
    await report("reversed", newest(deposits, "credited", "credited deposit"));
  } else {
    const { withdrawals } = await house.ask("customers.customer-withdrawals", { accountId });
    const { withdrawalId, amount: paid } =
      action === "pay"
        ? newest(withdrawals, "paying", "approved withdrawal")
        : newest(withdrawals, "completed", "completed withdrawal");
    if (isBank) await enter({ withdrawalId, amount: action === "pay" ? -paid : paid });
    else if (action === "bounce") {
      await house.send("accounts.resolve-withdrawal", {
        withdrawalId,
        status: "returned",
        note: "Returned by the provider",
      });
    }
  }
}
