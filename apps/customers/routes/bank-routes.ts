// Files to and from the bank.
import { Problem } from "@lockstep/gateway/problem";
import { COLUMN_ROLES } from "@lockstep/host/features/bank/column-mapping";
import { pain001 } from "@lockstep/host/features/bank/sepa";
import type { FastifyInstance } from "fastify";
import { Role } from "@lockstep/host/index";
import type { StatementUpload, UploadedStatement } from "../api.ts";
import { payoutReference } from "../service/references.ts";
import { ID, Requests, routeSchema, TEXT } from "./requests.ts";
import type { StatementTask } from "./statement-entries.ts";

const READER = new URL("statement-entries.ts", import.meta.url);
/** A file of 10 MB in Base64. */
const UPLOAD_BYTES_MAX = 14_000_000;
const IN_FLIGHT_MAX = 100;
const OF_STAFF = { access: { right: "moveMoney", roles: Role.Operator } } as const;

const MAPPING = {
  type: "object",
  description: "corrections to the columns of a CSV file; they count from 0, and -1 is none",
  properties: {
    columns: {
      type: "object",
      propertyNames: { enum: Object.keys(COLUMN_ROLES) },
      additionalProperties: { type: "integer", minimum: -1, maximum: 1_000 },
    },
    creditMark: TEXT,
    bookedMark: TEXT,
    decimalMark: { enum: [".", ","] },
  },
  required: ["columns"],
  additionalProperties: false,
};

export function bankRoutes(app: FastifyInstance): void {
  /** The route has checked the key, which need not have the right to read. */
  const requestsOf = ({ principalId }: { readonly principalId: number }): Requests =>
    new Requests(app.cluster, { principalId, roles: Role.Operator });

  app.post<{ Body: StatementUpload }>("/v1/customers/upload-statement", {
    schema: routeSchema(
      "upload-statement",
      "Books a bank statement in camt, MT940 or CSV. Uploading it again books only what is missing.",
      "body",
      { assetId: ID, file: { ...TEXT, description: "the file in Base64" } },
      { isPreview: { type: "boolean" }, dateOrder: { enum: ["dayFirst", "monthFirst"] }, mapping: MAPPING },
    ),
    config: OF_STAFF,
    bodyLimit: UPLOAD_BYTES_MAX,
    async handler({ body: upload, principal }): Promise<UploadedStatement> {
      const requests = requestsOf(principal!);
      const task: StatementTask = {
        upload,
        account: await requests.methodOf(upload.assetId),
        nowUs: app.authenticator.nowMs * 1_000,
      };
      const statement = await app.workers.run<UploadedStatement>(READER, "readEntries", task);
      if (upload.isPreview === true) return statement;
      if (statement.problem !== undefined) {
        throw new Problem("INVALID_PARAMETER", statement.problem, { field: "file" });
      }
      const entries = [];
      for (const batch of independentBatches(statement.entries)) {
        const booked = batch.map(async (entry) => ({
          ...entry,
          ...(await requests.report("customers.book-statement-entry", entry)),
        }));
        entries.push(...(await Promise.all(booked)));
      }
      for (const balance of statement.balances) await requests.report("customers.report-balance", balance);
      return { ...statement, entries };
    },
  });

  const digits = { type: "string", pattern: "^[0-9]{1,16}$" };
  app.get<{ Querystring: { assetId: string; batchId: string } }>("/v1/customers/payment-file", {
    schema: routeSchema(
      "payment-file",
      "Returns the unconfirmed withdrawals of an export as pain.001.001.09.",
      "querystring",
      { assetId: digits, batchId: digits },
    ),
    config: OF_STAFF,
    async handler({ query, principal }) {
      if (app.effects.isPaused) {
        throw new Problem(
          "EFFECTS_PAUSED",
          "This is a restored cluster, whose original may have paid these. Upload the statements, and resume its effects first.",
        );
      }
      const requests = requestsOf(principal!);
      const [account, batchId] = [
        await requests.methodOf(Number(query.assetId)),
        String(BigInt(query.batchId)),
      ];
      const { createdAtUs, transfers } = await requests.ask("customers.payment-file-transfers", {
        assetId: account.assetId,
        batchId,
      });
      const id = `withdrawals-${batchId}`;
      const xml = pain001({
        id,
        from: account,
        currency: account,
        createdAt: new Date(createdAtUs / 1_000),
        transfers: transfers.map(({ withdrawalId, amount, address, holder }) => ({
          id: payoutReference(withdrawalId),
          purpose: `${payoutReference(withdrawalId)} Withdrawal`, // Not every statement has the end-to-end id.
          cents: amount,
          to: { iban: address, holder },
        })),
      });
      return { name: `${id}.xml`, xml };
    },
  });
}

/** Groups entries that may be booked in any order. A reversal must follow its deposit, and equal entries are counted in order. */
function independentBatches(entries: UploadedStatement["entries"]): UploadedStatement["entries"][] {
  const batches: Map<string, (typeof entries)[number]>[] = [];
  for (const entry of entries) {
    const subject = `${entry.withdrawalId ?? entry.accountId ?? entry.contentId} ${Math.abs(entry.amount)}`;
    const last = batches.at(-1);
    if (last === undefined || last.has(subject) || last.size === IN_FLIGHT_MAX) batches.push(new Map());
    batches.at(-1)!.set(subject, entry);
  }
  return batches.map((batch) => [...batch.values()]);
}
