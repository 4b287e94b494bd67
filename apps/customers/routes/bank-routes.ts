// Files from the bank.
import { Problem } from "@lockstep/gateway/problem";
import { COLUMN_ROLES } from "@lockstep/host/features/bank/column-mapping";
import type { FastifyInstance } from "fastify";
import { Role } from "@lockstep/host/index";
import type { StatementUpload, UploadedStatement } from "../api.ts";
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
