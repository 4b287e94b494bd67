import { promisify } from "node:util";
import { gzip } from "node:zlib";
import type { FastifyReply, FastifyRequest } from "fastify";
import { Role } from "@lockstep/domain/contract/context";
import { allAssets } from "@lockstep/gateway/client/units/all-rows";
import { Problem } from "@lockstep/gateway/problem";
import type { Layouts } from "@lockstep/host/features/bank/column-mapping";
import type { StatementThread } from "@lockstep/host/features/bank/statement-thread";
import { html } from "@lockstep/host/features/pages/html";
import { uploadBeforeJournal } from "../../legacy/match-transfers.ts";
import type { BookedStatement, StatementTask } from "../../payments/bank/statement-upload.ts";
import { hasLedger, type Office, unlessInactive } from "../../site/office.ts";
import { bookkeeperOf, mayRead } from "../money-access.ts";
import { textOf } from "../staff-forms.ts";
import { correctionsIn, mappingIn, mappingText } from "./mapping-form.ts";
import { bookedPage, previewPage } from "./statement-pages.ts";
import { sendBankPage } from "./transfer-pages.ts";
import type { StatementReport } from "@lockstep/host/features/bank/statement-report";

const UPLOADER = new URL("../../payments/bank/statement-upload.ts", import.meta.url);

/** Previews or books a statement. A program sends only the file, which is booked at once if nothing in it is unclear. */
export async function handleUpload(
  thread: StatementThread,
  request: FastifyRequest<{ readonly Body: FormData }>,
  reply: FastifyReply,
): Promise<FastifyReply> {
  const [office, body] = [bookkeeperOf(request), request.body];
  const [bytes, stored, edited] = [await statementIn(body), await storedLayouts(office), mappingIn(body)];
  const mapping = mappingText(edited?.corrections);
  const isUnseen = edited !== undefined && mapping !== textOf(body, "shown"); // A changed mapping needs a new preview.
  const task: StatementTask = {
    bytes,
    layouts: { ...stored, ...(edited && { [edited.layoutId]: edited.corrections }) },
    isPreview: isUnseen || textOf(body, "step") === "preview",
    wasPreviewed: !body.has("file"),
    assets: await allAssets(office),
    nowUs: Date.now() * 1_000,
  };
  const caller = { principalId: request.principal!.principalId, roles: Role.Operator };
  async function book(): Promise<BookedStatement> {
    // @before ticketing 6
    if (!(await hasLedger(office))) {
      const report: StatementReport = await thread.run(UPLOADER, "reportStatement", task, caller);
      return uploadBeforeJournal(office, report, task.isPreview);
    }
    return thread.run(UPLOADER, "uploadStatement", task, caller);
  }
  const statement = await book();
  const { problem, transfers, others, skipped, totals, otherAccount } = statement;
  const isPreview = task.isPreview || problem !== undefined;
  const isProgram = request.headers.accept === "application/json";
  if (problem !== undefined && isProgram) throw new Problem("INVALID_PARAMETER", problem);
  const isCorrected = edited !== undefined && mapping !== mappingText(stored?.[edited.layoutId]);
  // An archive may have further layouts, which the clerk corrects one after the other.
  const isSettled = !isPreview || statement.table?.layoutId !== edited?.layoutId;
  if (isCorrected && isSettled && stored !== undefined) {
    await office.command("ticketing.store-bank-layout", { layoutId: edited.layoutId, mapping });
  }
  if (isProgram) return reply.send({ transfers, others, skipped, totals, otherAccount });
  void reply.code(problem === undefined ? 200 : 400);
  if (!mayRead(request)) return sendBankPage(reply, html`<p>${problem ?? "Done."}</p>`);
  if (!isPreview) return sendBankPage(reply, bookedPage(statement));
  return sendBankPage(reply, previewPage(statement, textOf(body, "statement") || (await pack(bytes))));
}

/** Returns the uploaded file, or the one that a preview has carried along: any node can take the next step. */
async function statementIn(form: FormData): Promise<Buffer> {
  const file = form.get("file");
  return file instanceof Blob
    ? Buffer.from(await file.arrayBuffer())
    : Buffer.from(textOf(form, "statement"), "base64");
}

async function pack(bytes: Buffer): Promise<string> {
  const isArchive = ["PK\u0003", "\u001F\u008B\u0008"].includes(bytes.toString("latin1", 0, 3));
  return (isArchive ? bytes : await promisify(gzip)(bytes)).toString("base64");
}

/** Undefined until version 4. */
async function storedLayouts(office: Office): Promise<Layouts | undefined> {
  const stored = await unlessInactive(office.query("ticketing.bank-layouts", {}));
  if (stored === undefined) return undefined;
  return Object.fromEntries(
    stored.layouts.map(({ layoutId, mapping }) => [layoutId, correctionsIn(new URLSearchParams(mapping))]),
  );
}
