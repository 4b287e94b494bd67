// An account's money, as both its owner and staff see it.
import type { JSX } from "preact";
import type { Replied } from "../api.ts";
import {
  codeOf,
  command,
  type Customer,
  Form,
  formatAmount,
  formatTime,
  LAST_ROW,
  Panel,
  Table,
  useBalances,
  usePages,
  useQuery,
} from "./kit.tsx";

type Deposit = Replied<"customers.customer-deposits">["deposits"][number];
type Withdrawal = Replied<"customers.customer-withdrawals">["withdrawals"][number];
export interface OfAccount {
  readonly accountId: number;
}

const DEPOSIT_STATUSES: Readonly<Record<Deposit["status"], string>> = {
  pending: "Pending",
  held: "On hold: needs a higher level",
  credited: "Credited",
  reversed: "Reversed",
};
const WITHDRAWAL_STATUSES: Readonly<Record<Withdrawal["status"], string>> = {
  awaitingApproval: "Awaiting approval",
  paying: "Processing",
  unknown: "Under review",
  completed: "Completed",
  failed: "Failed",
  cancelled: "Cancelled",
  returned: "Returned",
};

export function Debts({ accountId, debts }: Pick<Customer, "accountId" | "debts">): JSX.Element {
  const balances = useBalances(accountId) ?? [];
  // A debt has an id since version 2.
  const canPay = debts.some(
    ({ debtId, assetId }) =>
      debtId !== undefined && balances.some((each) => each.assetId === assetId && each.free > 0),
  );
  return (
    <>
      {debts.map(({ debtId, differenceId, amount, assetId, reference }) => (
        <p key={debtId ?? differenceId} class="complaint">
          {differenceId === ""
            ? `${formatAmount(amount, assetId)} is owed: ${reference}.`
            : `Deposit ${reference} was reversed, and ${formatAmount(amount, assetId)} of it is owed.`}{" "}
          The account is blocked until that is paid in.
        </p>
      ))}
      {canPay && (
        <Form actions={{ "Pay from the balance": () => command("accounts.pay-debts", { accountId }) }} />
      )}
    </>
  );
}

export function Balances({ accountId }: OfAccount): JSX.Element {
  return (
    <Panel title="Balances">
      <Table
        rows={useBalances(accountId)}
        empty="No funds yet."
        columns={{
          Asset: ({ assetId }) => codeOf(assetId),
          Available: ({ free, assetId }) => formatAmount(free, assetId),
          "In orders and withdrawals": ({ held, assetId }) => formatAmount(held, assetId),
        }}
      />
    </Panel>
  );
}

export function Deposits({ accountId }: OfAccount): JSX.Element {
  const [beforeId, pages] = usePages<string>();
  const rows = useQuery("customers.customer-deposits", { accountId, beforeId }).data?.deposits;
  const step = (name: string, timeUs: number | undefined) =>
    timeUs !== undefined && (
      <div class="dim">
        {name} {formatTime(timeUs)}
      </div>
    );
  return (
    <Panel title="Deposits">
      <Table
        rows={rows}
        empty="No deposits yet."
        columns={{
          Amount: ({ amount, assetId, reference }) => (
            <>
              {formatAmount(amount, assetId)}
              <div class="dim long">{reference}</div>
            </>
          ),
          Status: ({ status }) => DEPOSIT_STATUSES[status],
          Steps: (row) => (
            <>
              {step("seen", row.seenAtUs)}
              {step("credited", row.creditedAtUs)}
              {step("reversed", row.reversedAtUs)}
            </>
          ),
        }}
      />
      {pages(rows?.at(LAST_ROW)?.depositId)}
    </Panel>
  );
}

export function Withdrawals({ accountId }: OfAccount): JSX.Element {
  const [beforeId, pages] = usePages<string>();
  const rows = useQuery("customers.customer-withdrawals", { accountId, beforeId }).data?.withdrawals;
  const status = ({ status: name, note, withdrawalId }: Withdrawal): JSX.Element => (
    <>
      <div>{WITHDRAWAL_STATUSES[name]}</div>
      <div class="dim long">{note}</div>
      {name === "awaitingApproval" && (
        <Form
          actions={{ Cancel: () => command("accounts.cancel-withdrawal", { accountId, withdrawalId }) }}
        />
      )}
    </>
  );
  return (
    <Panel title="Withdrawals">
      <Table
        rows={rows}
        keyOf={(row) => row.withdrawalId}
        empty="No withdrawals yet."
        columns={{
          Amount: ({ amount, feeAmount, assetId, status: name }) => (
            <>
              {formatAmount(amount, assetId)}
              <div class="dim">
                {name === "failed" || name === "cancelled"
                  ? "no fee"
                  : `fee ${formatAmount(feeAmount, assetId)}`}
              </div>
            </>
          ),
          To: (row) => (
            <>
              <div class="long">{row.address}</div>
              <div class="dim">
                No. {row.withdrawalId}, {formatTime(row.requestedAtUs)}
              </div>
            </>
          ),
          Status: status,
        }}
      />
      {pages(rows?.at(LAST_ROW)?.withdrawalId)}
    </Panel>
  );
}
