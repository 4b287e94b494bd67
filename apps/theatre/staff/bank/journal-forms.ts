import type { FastifyInstance, FastifyRequest } from "fastify";
import { LAST_DAY } from "@lockstep/domain/bank/days";
import { allAssets } from "@lockstep/gateway/client/units/all-rows";
import { Problem } from "@lockstep/gateway/problem";
import { amountIn } from "@lockstep/host/features/bank/written-amount";
import type { ticketing } from "../../client/index.ts";
import type { Office } from "../../site/office.ts";
import { bookkeeperOf } from "../money-access.ts";
import { once, textOf } from "../staff-forms.ts";
import { BANK_PATH, decimalsOf } from "./transfer-pages.ts";

interface FormRoute {
  readonly Params: { readonly id: string };
  readonly Body: FormData;
}

/** The forms by which clerks resolve differences. @param form the options of their routes */
export function journalForms(app: FastifyInstance, form: object): void {
  /** @param act returns what follows the bank page's address in that of the next page */
  const post = (
    path: string,
    act: (request: FastifyRequest<FormRoute>, office: Office) => Promise<string>,
  ): void => {
    app.post<FormRoute>(BANK_PATH + path, form, async (request, reply) =>
      reply.redirect(BANK_PATH + (await act(request, bookkeeperOf(request))), 303),
    );
  };
  const after = ({ entryId, state }: ticketing.BankEntryStatus, notice: string): string =>
    `${state === "open" ? `/${entryId}` : ""}?done=${notice}`;

  post("/:id/assignment", async (request, office) => {
    const { body, params } = request;
    const part = {
      target: textOf(body, "target") as ticketing.Target,
      targetId: textOf(body, "id"),
      amount: Number(textOf(body, "amount")),
    };
    return after(
      await office.command("ticketing.assign-bank-entry", { entryId: params.id, ...part }, once(request)),
      "assigned",
    );
  });

  post("/:id/order", async (request, office) => {
    const [{ body }, entryId] = [request, request.params.id];
    const {
      entries: [entry],
    } = await office.query("ticketing.bank-entries", { entryId });
    if (entry === undefined) throw new Problem("NOT_FOUND", "This transfer is unknown.");
    const amount = typedAmount(body, decimalsOf({ assets: await allAssets(office) }, entry.assetId), 1);
    const part = { target: "order" as ticketing.Target, targetId: textOf(body, "order").trim(), amount };
    const status = await office.command("ticketing.assign-bank-entry", { entryId, ...part }, once(request));
    return after(status, status.isLate ? "unneeded" : "assigned");
  });

  post("/:id/undo", async (request, office) =>
    after(
      await office.command("ticketing.undo-bank-entry", { entryId: request.params.id }, once(request)),
      "undone",
    ),
  );

  post("/:id/duplicate", async (request, office) => {
    const decision = {
      entryId: request.params.id,
      isDuplicate: textOf(request.body, "duplicate") !== "false",
    };
    return after(await office.command("ticketing.decide-bank-duplicate", decision, once(request)), "saved");
  });

  post("/:id/dismissal", async (request, office) => {
    await office.command("ticketing.dismiss-transfer", { transferId: request.params.id }, once(request));
    return "?done=dismissed";
  });

  post("/dismissals", async ({ body }, office) => {
    for (const transferId of body.getAll("entry").filter((each) => typeof each === "string")) {
      await office.command("ticketing.dismiss-transfer", { transferId });
    }
    return "?done=saved";
  });

  post("/gaps", async (request, office) => {
    const [assetId, amount] = ["asset", "amount"].map((name) => Number(textOf(request.body, name)));
    const cause = textOf(request.body, "cause") as ticketing.BankCause;
    await office.command(
      "ticketing.accept-bank-gap",
      { assetId: assetId!, cause, amount: amount! },
      once(request),
    );
    return "?done=saved";
  });

  post("/balances", async ({ body }, office) => {
    const [assetId, day] = [Number(textOf(body, "asset")), textOf(body, "day")];
    const balance = typedAmount(body, decimalsOf({ assets: await allAssets(office) }, assetId));
    const { revision } = await office.query("ticketing.known-bank-entries", {
      assetId,
      fromDay: LAST_DAY,
      toDay: LAST_DAY,
      afterNumber: 0,
    });
    await office.command("ticketing.record-bank-balance", {
      uploadId: 0,
      revision,
      assetId,
      day,
      balance,
      closesFrom: "",
      isInterim: false,
    });
    return "?done=saved";
  });
}

/** @throws Problem */
export function typedAmount(form: FormData, decimals: number, least: number = -Infinity): number {
  const typed = textOf(form, "amount");
  const amount = amountIn(typed, decimals);
  if (amount !== undefined && amount >= least) return amount;
  throw new Problem("OUT_OF_RANGE", `"${typed}" is not an amount. Enter one such as 120.50.`);
}
