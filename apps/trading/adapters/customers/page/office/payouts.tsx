import { http } from "@lockstep/web/page/session/http.ts";
import type { Reply } from "@lockstep/web/page/session/reply.ts";
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { Replied } from "../../api.ts";
import {
  Button,
  codeOf,
  command,
  Facts,
  Form,
  formatAmount,
  formatTime,
  get,
  LAST_ROW,
  Panel,
  Table,
  TextField,
  usePages,
  useQuery,
  useText,
} from "../kit.tsx";
import { AccountLink, PrincipalName } from "./customer.tsx";

type Waiting = Reply<"accounts.waiting-withdrawals">["withdrawals"][number];
type Unsent = Replied<"customers.unsent-withdrawals">["withdrawals"][number];
interface File {
  readonly assetId: number;
  readonly batchId: string;
}

export function Payouts(): JSX.Element {
  const [afterWithdrawalId, pages] = usePages<string>();
  const waiting = useQuery("accounts.waiting-withdrawals", { afterWithdrawalId }).data?.withdrawals;
  const banks = useQuery("customers.funding-methods", {}).data?.methods.filter(({ iban }) => iban !== "");
  return (
    <>
      <Panel title="To decide">
        {waiting?.length === 0 && (
          <p class="dim">No withdrawal awaits approval, and none has an unknown outcome.</p>
        )}
        {waiting?.map((each) => (
          <Decision key={each.withdrawalId} {...each} />
        ))}
        {pages(waiting?.at(99)?.withdrawalId)}
      </Panel>
      <Approved />
      {banks?.map(({ assetId }) => (
        <PaymentFiles key={assetId} assetId={assetId} />
      ))}
    </>
  );
}

function Decision(withdrawal: Waiting): JSX.Element {
  const { withdrawalId, accountId, assetId, amount, destination, requestedBy, requestedAtUs } = withdrawal;
  const note = useText();
  const own = useQuery("customers.unsent-withdrawals", { withdrawalId }).data?.withdrawals.at(0);
  const isUnknown = withdrawal.status === "unknown";
  const resolve = (status: "completed" | "failed") => async (): Promise<void> => {
    await abandonPayout(withdrawalId);
    await command("accounts.resolve-withdrawal", { withdrawalId, status, note: note.value });
  };
  const actions = isUnknown
    ? { "It was paid": resolve("completed"), "It was not paid": resolve("failed") }
    : {
        Approve: () => command("accounts.approve-withdrawal-request", { withdrawalId }),
        Reject: () => command("accounts.cancel-withdrawal", { accountId, withdrawalId, note: note.value }),
      };
  return (
    <div class="item">
      <h3>
        Withdrawal {withdrawalId}: {formatAmount(amount, assetId)}
      </h3>
      <Facts
        values={{
          From: <AccountLink accountId={accountId} />,
          ...(own && { Customer: own.name, Payee: own.holder }),
          To: destination,
          "Requested by": <PrincipalName principalId={requestedBy} />,
          Time: formatTime(requestedAtUs),
        }}
      />
      {own && <Obstacle {...own} />}
      {isUnknown && <p class="warning">The provider may have paid it. Ask them before you decide.</p>}
      <Form isIrreversible actions={actions}>
        <TextField
          label={isUnknown ? "Reference or reason" : "Reason to reject"}
          placeholder="the customer sees it"
          {...note}
        />
      </Form>
    </div>
  );
}

function Obstacle({ obstacle }: Unsent): JSX.Element | null {
  if (obstacle === "") return null;
  return <p class="warning">It cannot be paid now: {obstacle.toLowerCase().replaceAll("_", " ")}.</p>;
}

function Approved(): JSX.Element | null {
  const [afterId, pages] = usePages<string>();
  const rows = useQuery("customers.unsent-withdrawals", { afterId }).data?.withdrawals;
  if (rows === undefined) return null;
  return (
    <Panel title="Approved, and not exported yet">
      <Table
        rows={rows}
        keyOf={(row) => row.withdrawalId}
        empty="None."
        columns={{
          From: ({ accountId, name }) => (
            <>
              <div class="long">{name}</div>
              <AccountLink accountId={accountId} />
            </>
          ),
          To: (row) => (
            <>
              <div class="long">
                {row.holder} {row.address}
              </div>
              <Obstacle {...row} />
            </>
          ),
          Amount: ({ amount, assetId }) => formatAmount(amount, assetId),
          Action: ({ accountId, withdrawalId }) => (
            <Form
              isIrreversible
              actions={{ Stop: () => command("customers.stop-withdrawal", { accountId, withdrawalId }) }}
            />
          ),
        }}
      />
      {pages(rows.at(LAST_ROW)?.withdrawalId)}
    </Panel>
  );
}

/** Ends the effect, so that no retry pays money that is free again. */
async function abandonPayout(withdrawalId: string): Promise<void> {
  let after: number | undefined;
  do {
    const list = await http.peek()!.query("cluster.effects", { kind: "PayWithdrawal", unknown: true, after });
    const { effects, hasMore } = list as { effects: { id: number; fields: string }[]; hasMore: boolean };
    const effect = effects.find(({ fields }) => /"withdrawalId":"?(\d+)/.exec(fields)?.[1] === withdrawalId);
    if (effect !== undefined) {
      return void (await http.peek()!.command("cluster.effects/abandon", { id: effect.id }));
    }
    after = hasMore ? effects.at(-1)?.id : undefined;
  } while (after !== undefined);
}

function PaymentFiles({ assetId }: { readonly assetId: number }): JSX.Element {
  const {
    waitingCount = 0,
    waitingAmount = 0,
    files,
  } = useQuery("customers.payment-files", { assetId }).data ?? {};
  const [openId, open] = useState("");
  const exportAll = async (): Promise<void> =>
    download({ assetId, ...(await command("customers.export-withdrawals", { assetId })) });
  return (
    <Panel title={`Payment files in ${codeOf(assetId)}`}>
      <Facts values={{ "For the next file": waitingCount, Sum: formatAmount(waitingAmount, assetId) }} />
      <Form actions={{ "Export pain.001": exportAll }} />
      {files?.map(({ batchId, createdAtUs, count, exportedCount, amount }) => (
        <div key={batchId} class="item">
          <h3>File {batchId} waits for a statement</h3>
          <Facts
            values={{
              Exported: formatTime(createdAtUs),
              "Open transfers": count,
              Sum: formatAmount(amount, assetId),
            }}
          />
          {/* A file that the bank has answered still has all its transfers, and must not go there again. */}
          <Form
            actions={count < exportedCount ? {} : { "Download again": () => download({ assetId, batchId }) }}
          >
            <Button onClick={() => open(openId === batchId ? "" : batchId)}>Transfers</Button>
          </Form>
          {openId === batchId && <Transfers assetId={assetId} batchId={batchId} />}
        </div>
      ))}
    </Panel>
  );
}

function Transfers({ assetId, batchId }: File): JSX.Element {
  const refuse = (withdrawalId: string) => () =>
    command("accounts.resolve-withdrawal", { withdrawalId, status: "failed", note: "Refused by the bank" });
  return (
    <Table
      rows={useQuery("customers.payment-file-transfers", { assetId, batchId }).data?.transfers}
      keyOf={(row) => row.withdrawalId}
      empty=""
      columns={{
        "No.": (row) => row.withdrawalId,
        To: ({ holder, address }) => (
          <span class="long">
            {holder} {address}
          </span>
        ),
        Amount: (row) => formatAmount(row.amount, assetId),
        Action: (row) =>
          (row.status ?? "paying") !== "paying" ? (
            row.status
          ) : (
            <Form isIrreversible actions={{ "The bank refused it": refuse(row.withdrawalId) }} />
          ),
      }}
    />
  );
}

async function download(file: File): Promise<void> {
  const { name, xml, leftOut } = await get("customers.payment-file", file);
  const href = URL.createObjectURL(new Blob([xml], { type: "application/xml" }));
  Object.assign(document.createElement("a"), { href, download: name }).click();
  URL.revokeObjectURL(href);
  if (leftOut.length === 0) return;
  const problems = leftOut.map(({ withdrawalId, problem }) => `No. ${withdrawalId}: ${problem}`).join(" ");
  throw new Error(
    `The file was saved without these transfers. Unless an earlier download had them, mark them as refused under Transfers. ${problems}`,
  );
}
