// Every id and text that a shipped command takes is either an outside reference, or listed here as none.
import { globSync } from "node:fs";
import { join } from "node:path";
import type { Contract, Fields } from "@lockstep/domain/contract/contract";
import { partitionsContract } from "@lockstep/domain/partitions/partitions-contract";
import type { Application } from "@lockstep/host/application";
import { webhooksService } from "@lockstep/host/features/webhooks/webhooks-service";
import { application } from "../application.ts";

/** Fields by which a bank, a provider, a client or another cluster names a thing that it may report again. */
export const OUTSIDE_REFERENCES: Readonly<Record<string, string>> = {
  accounts: "reference",
  customers: "bankId clientId contentId entryId reference uploadId",
  exchange:
    "clientOrderId clientOrderName stopClientOrderId stopClientOrderName takeProfitClientOrderId takeProfitClientOrderName",
  partitions: "transferId",
  ticketing: "bankId contentId entryId reference reversalId transferId uploadId",
};

/** Ids that the cluster gives out, names that select or describe something, and free text. */
export const OTHER_IDENTIFIERS: Readonly<Record<string, string>> = {
  access: `accountId accounts addresses bytes encryptedSecret identity keyId label mail name orderId principalId publicKey
    sessionId subject`,
  account: "accountId holdId",
  accounts:
    "accountId assetId code debtId destination extension label note ownerPrincipalId reason toAccountId withdrawalId",
  appointments: "appointmentId doctor phone",
  atm: "accountId atmId",
  auction: "lotId title",
  "auction-house": "lotId title",
  betting: "accountId assetId betId feeAccountId marketId name runnerName",
  booking: "bookingId guest room",
  cache: "key leaseId value",
  customers: `accountId address assetId batchId closesFrom country day depositId destinationId differenceId feeAccountId holder
    iban instructions mail method name network note postcode principalId purpose street sumId targetId text town traits twinId
    withdrawalId`,
  exchange: `accountId afterOrderId baseAssetId cancelClientOrderId cancelOrderId clientOrderNote connectionId customFields
    feeAccountId groupId insteadOfOrderId marketId orderId quoteAssetId symbol tradeId workedOrderId`,
  "gift-cards": "code orderId showId ticketId",
  lobby: "roomId",
  "margin-lending": "accountId assetId marketId",
  "members-discount": "memberNumber",
  partitions: "accountId assetId code firstAccountId firstAssetId ownerPrincipalId",
  points: "customerId",
  "prediction-market": "accountId assetId questionId text",
  ticketing: `accountId assetId bookedOn cardToken chartId closesFrom code country customFields day feeAccountId fileId guestName
    holdId holder iban keyNumber label language layoutId ledgerId mail mailId mapping name orderId organiserAccountId part
    payeeAccountId payer paymentId plan postcode prepaidAccountId priceName production purpose reason recipient refundId rowName
    rowNumber seatNames sectionNumber seriesId showId street subject sumId targetId text ticketId timeZone toAccountId town traits
    twinId afterProductNumber choices description lineNumber productNumber questionNumber`,
  wallet: "accountId holdId name toAccountId",
  webhooks: "bodies channel key url webhookId",
};

/** Finds the contracts of the products, of the sample extensions and of the examples. */
export async function shippedContracts(): Promise<Contract[]> {
  const apps = join(import.meta.dirname, "../..");
  const paths = globSync(["examples/*/*.ts", "examples/*/v*/*.ts", "*/extensions/*.ts"], { cwd: apps });
  const modules = await Promise.all(
    paths
      .filter((path) => !/(main|page)\.ts$/.test(path))
      .map((path) => import(join(apps, path)) as Promise<object>),
  );
  const exported = modules.flatMap((each) => Object.values(each) as Partial<Application>[]);
  const protocols = [application, webhooksService, ...exported].flatMap((each) => each.protocols ?? []);
  return [...new Set([partitionsContract, ...protocols.map(({ contract }) => contract)])];
}

/** Lists the names of the fields that could identify something. */
export function identifiersIn(fields: Fields): string[] {
  return Object.entries(fields).flatMap(([name, field]) => {
    if (field.kind === "group") return identifiersIn(field.fields);
    if (field.kind === "bool") return [];
    const isText = ["ascii", "utf8", "data"].includes(field.kind);
    return isText || field.kind === "id" || /(Id|Number|[rR]eference)$/.test(name) ? name : [];
  });
}
