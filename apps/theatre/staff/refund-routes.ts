import type { FastifyInstance, FastifyRequest } from "fastify";
import { type BankAccount, ibanIn } from "@lockstep/domain/contract/values/iban";
import { Problem } from "@lockstep/gateway/problem";
import { pain001 } from "@lockstep/host/features/bank/sepa";
import { staffPages } from "@lockstep/host/features/pages/staff-pages";
import { allAssets } from "@lockstep/gateway/client/units/all-rows";
import { type Office, officeFor, unlessInactive } from "../site/office.ts";
import { bookkeeperOf, BOX_OFFICE } from "./money-access.ts";
import { type Refund, transferable } from "./refund-section.ts";
import { FORM_ROUTE, once, textOf } from "./staff-forms.ts";

interface RefundRoute {
  readonly Params: { readonly id: string };
  readonly Body: FormData;
}

/** Forms with which clerks pay refunds: one by one, or all transfers with a SEPA file. */
export function refundRoutes(
  app: FastifyInstance,
  venueAccount: () => Promise<BankAccount | undefined>,
): void {
  const pageFor = staffPages(app);
  const formFor = (right: "trade" | "moveMoney"): object => ({
    ...pageFor({ ...BOX_OFFICE, right }),
    ...FORM_ROUTE,
  });
  const officeOf = ({ principal }: FastifyRequest): Office => officeFor(app.cluster, principal!);

  app.post<RefundRoute>("/staff/money/refunds/:id", formFor("trade"), async (request, reply) => {
    const [way, amount] = [textOf(request.body, "way"), textOf(request.body, "amount")];
    // Version 4 rejects a command with an amount.
    const takesAmount =
      (await unlessInactive(bookkeeperOf(request).query("ticketing.venue-settings", {}))) !== undefined;
    const refund = {
      refundId: request.params.id,
      isByTransfer: way === "transfer",
      ...(takesAmount && amount !== "" && { amount: Number(amount) }),
    };
    await officeOf(request).command("ticketing.pay-refund", refund, once(request));
    return reply.redirect("/staff/money", 303);
  });

  app.post<RefundRoute>("/staff/money/refund-accounts/:id", formFor("moveMoney"), async (request, reply) => {
    const [iban, holder] = [ibanIn(textOf(request.body, "iban")), textOf(request.body, "holder")];
    if (iban === undefined) throw new Problem("INVALID_PARAMETER", "The IBAN is incomplete or mistyped.");
    await officeOf(request).command("ticketing.set-refund-account", {
      orderId: request.params.id,
      iban,
      holder,
    });
    return reply.redirect("/staff/money", 303);
  });

  app.post<RefundRoute>("/staff/money/sepa-files", formFor("trade"), async (request, reply) => {
    const books = bookkeeperOf(request);
    const [{ refunds }, assets] = await Promise.all([
      books.query("ticketing.owed-money", {}),
      allAssets(books),
    ]);
    const due = transferable(refunds, assets);
    for (const { refundId, amount } of due) {
      await officeOf(request).command("ticketing.file-refund", {
        refundId,
        amount,
        fileId: due[0]!.refundId,
      });
    }
    return reply.redirect("/staff/money", 303);
  });

  app.get<RefundRoute>(
    "/staff/money/sepa-files/:id",
    pageFor({ ...BOX_OFFICE, right: "read" }),
    async (request, reply) => {
      const from = await venueAccount();
      if (from === undefined) {
        throw new Problem(
          "NOT_FOUND",
          "The venue has no bank account yet. An operator enters it under Theatre, Settings.",
        );
      }
      const refunds = await refundsIn(officeOf(request), request.params.id);
      const erased = refunds.find(({ iban }) => ibanIn(iban) !== iban);
      if (erased !== undefined) {
        throw new Problem("NOT_FOUND", `Order ${erased.orderId} no longer has an account. Enter one first.`);
      }
      // The id stays when a row is corrected or paid, so that the bank can refuse a second upload.
      const id = `lockstep-refunds-${refunds[0]!.fileId}`;
      const transfers = refunds.map(({ refundId, orderId, amount, iban, holder, name }) => ({
        id: `refund-${refundId}`,
        to: { iban, holder: holder || name },
        cents: amount,
        purpose: `${from.holder}: refund, order ${orderId}`,
      }));
      return reply
        .type("application/xml; charset=utf-8")
        .header("content-disposition", `attachment; filename="refunds-${refunds[0]!.fileId}.xml"`)
        .header("cache-control", "no-store")
        .send(pain001({ id, from, createdAt: new Date(), transfers }));
    },
  );

  app.post<RefundRoute>("/staff/money/sepa-files/:id", formFor("trade"), async (request, reply) => {
    const office = officeOf(request);
    for (const { refundId, amount } of await refundsIn(bookkeeperOf(request), request.params.id)) {
      await office.command("ticketing.pay-refund", { refundId, amount, isByTransfer: true });
    }
    return reply.redirect("/staff/money", 303);
  });
}

/** @throws Problem NOT_FOUND */
async function refundsIn(office: Office, fileId: string): Promise<Refund[]> {
  const refunds = (await office.query("ticketing.owed-money", {})).refunds.filter(
    (each) => each.fileId === fileId,
  );
  if (refunds.length === 0) {
    throw new Problem("NOT_FOUND", "This file is unknown, or already recorded as paid.");
  }
  return refunds;
}
