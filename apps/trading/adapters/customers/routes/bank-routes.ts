// Files from the bank.
import { Problem } from "@lockstep/gateway/problem";
import { COLUMN_ROLES } from "@lockstep/host/features/bank/column-mapping";
import { StatementThread } from "@lockstep/host/features/bank/statement-thread";
import type { FastifyInstance } from "fastify";
import { Role } from "@lockstep/host/index";
import type { StatementUpload, UploadedStatement } from "../api.ts";
import { UPLOADED_STATEMENT } from "./bank-replies.ts";
import { ID, Requests, routeSchema, TEXT, unless } from "./requests.ts";
import type { StatementTask } from "./statement-entries.ts";

const UPLOADER = new URL("statement-upload.ts", import.meta.url);
/** A file of 10 MB in Base64. */
const UPLOAD_BYTES_MAX = 14_000_000;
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
  const thread = new StatementThread(app.cluster);
  app.addHook("onClose", () => thread.close());

  app.post<{ Body: StatementUpload }>("/v1/customers/upload-statement", {
    schema: routeSchema(
      "upload-statement",
      "Books a bank statement in camt, MT940 or CSV. Uploading it again books only what is missing.",
      UPLOADED_STATEMENT,
      "body",
      { assetId: ID, file: { ...TEXT, description: "the file in Base64" } },
      { isPreview: { type: "boolean" }, dateOrder: { enum: ["dayFirst", "monthFirst"] }, mapping: MAPPING },
    ),
    config: OF_STAFF,
    bodyLimit: UPLOAD_BYTES_MAX,
    async handler({ body: upload, principal }): Promise<UploadedStatement> {
      // The route has checked the key, which need not have the right to read.
      const caller = { principalId: principal!.principalId, roles: Role.Operator };
      const requests = new Requests(app.cluster, caller);
      const task: StatementTask = {
        upload,
        account: await requests.methodOf(upload.assetId),
        nowUs: app.authenticator.nowMs * 1_000,
        // @before customers 2
        hasJournal:
          (await unless(
            ["UNSUPPORTED", "INVALID_MESSAGE"],
            requests.ask("customers.journal-entries", { entryId: "0" }),
          )) !== undefined,
      };
      const statement = await thread.run<UploadedStatement>(UPLOADER, "uploadStatement", task, caller);
      if (upload.isPreview === true || statement.problem === undefined) return statement;
      throw new Problem("INVALID_PARAMETER", statement.problem, { field: "file" });
    },
  });
}
