// Files to the bank.
import { replyOf } from "@lockstep/gateway/documentation/route-replies";
import { Problem } from "@lockstep/gateway/problem";
import { checkAccount, checkPayee } from "@lockstep/host/features/bank/payee";
import { pain001, PaymentFileError, type TransferBatch } from "@lockstep/host/features/bank/sepa";
import { Role } from "@lockstep/host/index";
import type { FastifyInstance } from "fastify";
import type { CustomerRoutes, PaymentFile } from "../api.ts";
import { paymentFileId, payoutReference } from "../service/references.ts";
import { PAYMENT_FILE } from "./bank-replies.ts";
import { payerOf } from "./payees.ts";
import { ID, Requests, routeSchema, TEXT, vouchedFor } from "./requests.ts";

const DIGITS = { type: "string", pattern: "^[0-9]{1,16}$" };

export function paymentFileRoutes(app: FastifyInstance): void {
  app.get<{ Querystring: { assetId: string; batchId: string } }>("/v1/customers/payment-file", {
    schema: routeSchema(
      "payment-file",
      "Returns an export as pain.001.001.09, each time with the same content.",
      PAYMENT_FILE,
      "querystring",
      { assetId: DIGITS, batchId: DIGITS },
    ),
    config: { access: { right: "moveMoney", roles: Role.Operator } },
    async handler({ query, principal }) {
      if (app.effects.isPaused) {
        throw new Problem(
          "EFFECTS_PAUSED",
          "This is a restored cluster, whose original may have paid these. Upload the statements, and resume its effects first.",
        );
      }
      // The route has checked the key, which need not have the right to read.
      const requests = new Requests(app.cluster, {
        principalId: principal!.principalId,
        roles: Role.Operator,
      });
      return paymentFile(requests, Number(query.assetId), String(BigInt(query.batchId)));
    },
  });

  app.post<{ Body: CustomerRoutes["commands"]["customers.set-postal-address"]["fields"] }>(
    "/v1/customers/set-postal-address",
    {
      schema: routeSchema(
        "set-postal-address",
        "Sets the venue's address in an asset's payment files. SEPA needs it for accounts outside the EEA.",
        replyOf("customers.store-postal-address"),
        "body",
        { assetId: ID, street: TEXT, postcode: TEXT, town: TEXT, country: TEXT },
      ),
      config: { access: { right: "all", roles: Role.Operator } },
      async handler({ body: { assetId, ...postalAddress }, principal }) {
        const requests = new Requests(app.cluster, vouchedFor(principal!));
        const payer = checkAccount({ ...(await requests.methodOf(assetId)), postalAddress });
        if ("problem" in payer) throw new Problem("INVALID_PARAMETER", payer.problem);
        return requests.report("customers.store-postal-address", { assetId, ...payer.postalAddress! });
      },
    },
  );
}

/** A bank refuses a whole file for one bad payee, so one that was accepted under other rules is left out, and named. */
export async function paymentFile(
  requests: Requests,
  assetId: number,
  batchId: string,
): Promise<PaymentFile> {
  const method = await requests.methodOf(assetId);
  const file = await requests.ask("customers.payment-file-transfers", { assetId, batchId });
  if (file.transfers.length < file.count || file.transfers.some(({ address }) => address === "")) {
    throw new Problem(
      "INVALID_PARAMETER",
      "This file cannot be written again: a payee was erased, or is no longer kept.",
    );
  }
  const from = payerOf(file.count > 0 ? file : method); // Version 1 does not store the payer.
  const leftOut: PaymentFile["leftOut"][number][] = [];
  const transfers: TransferBatch["transfers"][number][] = [];
  for (const { withdrawalId, amount, address, holder } of file.transfers) {
    const [id, to] = [
      payoutReference(withdrawalId),
      checkPayee({ iban: address, holder }, from, method.code),
    ];
    if ("problem" in to) leftOut.push({ withdrawalId, problem: to.problem });
    else transfers.push({ id, purpose: `${id} Withdrawal`, cents: amount, to }); // Not every statement has the end-to-end id.
  }
  if (transfers.length === 0) {
    throw new Problem(
      "INVALID_PARAMETER",
      `A bank would refuse every transfer of this file. ${leftOut[0]!.problem}`,
    );
  }
  const id = paymentFileId(batchId);
  try {
    const xml = pain001({
      id,
      from,
      currency: method,
      createdAt: new Date(file.createdAtUs / 1_000),
      transfers,
    });
    return { name: `${id}.xml`, xml, leftOut };
  } catch (error) {
    throw error instanceof PaymentFileError ? new Problem("INVALID_PARAMETER", error.message) : error;
  }
}
