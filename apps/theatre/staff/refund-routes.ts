import type { FastifyInstance, FastifyRequest } from "fastify";
import { partitionOfId } from "@lockstep/domain/partitions/partition-numbers";
import { Problem } from "@lockstep/gateway/problem";
import { staffPages } from "@lockstep/host/features/pages/staff-pages";
import { allAssets, assetWithId } from "@lockstep/gateway/client/units/all-rows";
import { hasLedger, type Office, officeFor, unlessInactive } from "../site/office.ts";
import { bookkeeperOf, BOX_OFFICE } from "./money-access.ts";
import { checkRefundAccount, payingAccount, type Refund, transferable } from "./refund-payees.ts";
import { FORM_ROUTE, once, textOf } from "./staff-forms.ts";
import type { Party } from "@lockstep/host/features/bank/payee";
import { partyOf } from "../site/live-venue.ts";
import { refundFileText } from "./refund-file.ts";
import { fileOf, fileOneByOne } from "../legacy/refund-files.ts";
import { allOwedMoney } from "../client/whole-lists.ts";

interface RefundRoute {
  readonly Params: { readonly id: string };
  readonly Body: FormData;
}

/** Forms with which clerks pay refunds: one by one, or all transfers with a SEPA file. */
export function refundRoutes(
  app: FastifyInstance,
  venueAccount: () => Promise<Party | undefined>,
  timeZone: string | undefined,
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
      ...(way === "cash-instead" && { isInCash: true }),
      ...(takesAmount && amount !== "" && { amount: Number(amount) }),
    };
    await officeOf(request).command("ticketing.pay-refund", refund, once(request));
    return reply.redirect("/staff/money", 303);
  });

  app.post<RefundRoute>("/staff/money/refund-accounts/:id", formFor("moveMoney"), async (request, reply) => {
    const [books, orderId, refundId] = [
      bookkeeperOf(request),
      request.params.id,
      textOf(request.body, "refund"),
    ];
    const typed = { iban: textOf(request.body, "iban"), holder: textOf(request.body, "holder") };
    const owed = (await allOwedMoney(books)).refunds.find((each) => each.orderId === orderId);
    const asset = owed && (await assetWithId(books, owed.assetId));
    const payee = checkRefundAccount(typed, await venueAccount(), asset?.code);
    if ("problem" in payee) throw new Problem("INVALID_PARAMETER", payee.problem);
    await officeOf(request).command("ticketing.set-refund-account", {
      orderId,
      ...(refundId !== "" && (await hasLedger(books)) && { refundId }),
      iban: payee.iban,
      holder: payee.holder,
    });
    return reply.redirect("/staff/money", 303);
  });

  /** @throws Problem NOT_FOUND */
  async function debtor(): Promise<Party> {
    const account = payingAccount(await venueAccount());
    if (typeof account === "string") throw new Problem("NOT_FOUND", account);
    return account;
  }

  /** @throws Problem EFFECTS_PAUSED */
  function checkResumed(): void {
    if (!app.effects.isPaused) return;
    throw new Problem(
      "EFFECTS_PAUSED",
      "This is a restored cluster, whose original may have paid these refunds. Upload the statements, and have an operator resume its effects first.",
    );
  }

  app.post<RefundRoute>("/staff/money/sepa-files", formFor("trade"), async (request, reply) => {
    checkResumed();
    const books = bookkeeperOf(request);
    const [owed, assets] = await Promise.all([allOwedMoney(books), allAssets(books)]);
    const due = transferable(owed.refunds, assets, await venueAccount());
    // @before ticketing 6
    if (!(await hasLedger(books))) {
      await fileOneByOne(officeOf(request), due);
      return reply.redirect("/staff/money", 303);
    }
    if (due.length > 0) {
      const { postalAddress, ...account } = await debtor();
      // One command makes the file, so each partition has files of its own.
      const partitionOf = ({ refundId }: Refund): number => partitionOfId(Number(refundId));
      const refunds = due
        .filter((each) => partitionOf(each) === partitionOf(due[0]!))
        .map(({ refundId, amount, iban, holder }) => ({ refundId, amount, iban, holder }));
      await officeOf(request).command("ticketing.create-refund-file", {
        refunds,
        ...account,
        ...postalAddress,
      });
    }
    return reply.redirect("/staff/money", 303);
  });

  app.get<RefundRoute>(
    "/staff/money/sepa-files/:id",
    pageFor({ ...BOX_OFFICE, right: "read" }),
    async (request, reply) => {
      checkResumed();
      const [office, fileId] = [officeOf(request), request.params.id];
      const send = (text: string): unknown =>
        reply
          .type("application/xml; charset=utf-8")
          .header("content-disposition", `attachment; filename="refunds-${fileId}.xml"`)
          .header("cache-control", "no-store")
          .send(text);
      const unpaid = await refundsIn(office, fileId);
      // @before ticketing 6
      if (!(await hasLedger(office))) {
        return send(refundFileText(fileOf(fileId, unpaid), await debtor(), timeZone));
      }
      const file = await office.query("ticketing.refund-file", { fileId });
      return send(refundFileText(file, file.iban ? partyOf(file) : await debtor(), timeZone));
    },
  );

  app.post<RefundRoute>("/staff/money/discarded-files/:id", formFor("moveMoney"), async (request, reply) => {
    await officeOf(request).command("ticketing.discard-refund-file", { fileId: request.params.id });
    return reply.redirect("/staff/money", 303);
  });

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
  const refunds = (await allOwedMoney(office)).refunds.filter((each) => each.fileId === fileId);
  if (refunds.length === 0) {
    throw new Problem("NOT_FOUND", "This file is unknown, or already recorded as paid.");
  }
  return refunds;
}
