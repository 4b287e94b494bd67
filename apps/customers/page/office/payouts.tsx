import { http } from "@lockstep/web/page/session/http.ts";
import type { Reply } from "@lockstep/web/page/session/reply.ts";
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import {
  Button,
  codeOf,
  command,
  Facts,
  Form,
  formatAmount,
  formatTime,
  get,
  Panel,
  Table,
  TextField,
  usePages,
  useQuery,
  useText,
} from "../kit.tsx";
import { AccountLink, PrincipalName } from "./customer.tsx";

type Waiting = Reply<"accounts.waiting-withdrawals">["withdrawals"][number];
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
      {banks?.map(({ assetId }) => (
        <PaymentFiles key={assetId} assetId={assetId} />
      ))}
    </>
  );
}

function Decision(withdrawal: Waiting): JSX.Element {
  const { withdrawalId, accountId, assetId, amount, destination, requestedBy, requestedAtUs } = withdrawal;
  const note = useText();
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
          To: destination,
          "Requested by": <PrincipalName principalId={requestedBy} />,
          Time: formatTime(requestedAtUs),
        }}
      />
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
      <Facts
        values={{ "Approved and not exported": waitingCount, Sum: formatAmount(waitingAmount, assetId) }}
      />
      <Form actions={{ "Export pain.001": exportAll }} />
      {files?.map(({ batchId, createdAtUs, count, amount }) => (
        <div key={batchId} class="item">
          <h3>File {batchId} waits for a statement</h3>
          <Facts
            values={{
              Exported: formatTime(createdAtUs),
              "Open transfers": count,
              Sum: formatAmount(amount, assetId),
            }}
          />
          <Form actions={{ "Download again": () => download({ assetId, batchId }) }}>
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
        Action: (row) => (
          <Form isIrreversible actions={{ "The bank refused it": refuse(row.withdrawalId) }} />
        ),
      }}
    />
  );
}

async function download(file: File): Promise<void> {
  const { name, xml } = await get("customers.payment-file", file);
  const href = URL.createObjectURL(new Blob([xml], { type: "application/xml" }));
  Object.assign(document.createElement("a"), { href, download: name }).click();
  URL.revokeObjectURL(href);
}
