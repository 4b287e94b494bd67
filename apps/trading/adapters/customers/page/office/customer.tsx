import { fullPage } from "@lockstep/gateway/client/requests/full-page";
import { markets } from "@lockstep/trading/page/markets.ts";
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Balances, Debts, Deposits, type OfAccount, Withdrawals } from "../account-panels.tsx";
import {
  Choice,
  command,
  type Customer,
  Facts,
  Failure,
  Form,
  formatAmount,
  formatTime,
  Panel,
  query,
  Table,
  TextField,
  useAnswer,
  useAssetChoice,
  usePages,
  useQuery,
  useSession,
  useText,
} from "../kit.tsx";
import { useCustomerSearch } from "./customer-search.ts";
import { SHARED_FACTS } from "../../service/versions.ts";

const PAGE = { pageSize: 20 };
const BLOCKS: Readonly<Partial<Record<string, string>>> = {
  operator: "Halted by an operator",
  unowned: "Halted",
  debt: "In debt",
  "customers level": "Level may not trade",
  "customers suspended": "Suspended",
  "customers closed": "Closed",
};

export const AccountLink = ({ accountId }: OfAccount): JSX.Element => (
  <a href={`#back-office/${accountId}`}>Account {accountId}</a>
);

export function CustomerSearch(): JSX.Element {
  const typed = useText();
  const [{ text, count }, search] = useState({ text: "", count: 0 });
  return (
    <Panel title="Customers">
      <Form actions={{ Find: async () => search({ text: typed.value, count: count + 1 }) }}>
        <TextField label="Search" placeholder="name, email, account or reference" {...typed} />
      </Form>
      <Found key={count} text={text} />
    </Panel>
  );
}

function Found({ text }: { readonly text: string }): JSX.Element {
  const [beforeId, pages] = usePages<number>();
  const { customers, nextBeforeId, isComplete, error } = useCustomerSearch(text, beforeId);
  const levels = useQuery("customers.verification-levels", {}).data?.levels;
  return (
    <>
      <Failure error={error} />
      <Table
        rows={customers}
        empty="No customer found."
        columns={{
          Name: ({ accountId, name, mail }) => (
            <>
              <a class="long" href={`#back-office/${accountId}`}>
                {name || "Erased customer"}
              </a>
              <div class="dim long">{mail}</div>
            </>
          ),
          Account: (row) => row.accountId,
          Level: ({ level, isSuspended }) =>
            `${levels?.find((each) => each.level === level)?.name ?? level}${isSuspended ? ", suspended" : ""}`,
          Joined: (row) => formatTime(row.joinedAtUs),
        }}
      />
      {isComplete === false && <p class="dim">Searching…</p>}
      {pages(isComplete === true ? nextBeforeId : undefined)}
    </>
  );
}

export function CustomerDetails(account: OfAccount): JSX.Element {
  const { data: customer, error } = useQuery("customers.customer", account);
  return (
    <>
      {customer === undefined ? <Failure error={error} /> : <Standing {...customer} />}
      <Balances {...account} />
      <Orders {...account} />
      <Deposits {...account} />
      <Withdrawals {...account} />
      <Movements {...account} />
      <SignIns {...account} />
      <Actions {...account} />
    </>
  );
}

function Standing(customer: Customer): JSX.Element {
  const { accountId, principalId, name, mail, levelName, isClosed, debts } = customer;
  const blocks = useQuery("accounts.account-blocks", { accountId }).data?.blocks ?? [];
  const names = blocks.map(({ extension = "", reason }) => `${extension} ${reason}`.trim());
  const isHalted = names.includes("operator") || names.includes("unowned");
  // Version 1 lacks this query, blocks of its own and the closing of accounts.
  // @before customers 2
  const version =
    useQuery("customers.unsent-withdrawals", { withdrawalId: "0" }).error !== undefined ? 1 : SHARED_FACTS;
  const isSuspended = version < SHARED_FACTS ? customer.isSuspended : names.includes("customers suspended");
  const levels = useQuery("customers.verification-levels", {}).data?.levels ?? [];
  const [level, setLevel] = useState(customer.level);
  const [levelNote, note] = [useText(), useText()];
  const measures = {
    [isSuspended ? "End suspension" : "Suspend"]: () =>
      command("customers.suspend-customer", { accountId, isSuspended: !isSuspended, note: note.value }),
    ...(debts.length > 0 && { "Collect debts": () => command("customers.collect-debts", { accountId }) }),
    ...(isHalted && {
      "End halt": () => command("accounts.suspend-account", { accountId, suspended: false }),
    }),
    ...Object.fromEntries(
      debts.flatMap(({ debtId, amount, assetId }) =>
        debtId === undefined
          ? []
          : [
              [
                `Write off ${formatAmount(amount, assetId)}`,
                () => command("accounts.write-off-debt", { debtId, note: note.value }),
              ],
            ],
      ),
    ),
    ...(name !== "" &&
      version >= SHARED_FACTS && {
        [isClosed ? "Reopen account" : "Close account"]: () =>
          command("customers.close-customer", { accountId, isClosed: !isClosed, note: note.value }),
      }),
    ...(isClosed &&
      name !== "" && { "Erase customer": () => command("customers.erase-customer", { accountId }) }),
  };
  const status =
    names.map((each) => BLOCKS[each] ?? `Blocked by ${each}`).join(", ") ||
    (isSuspended ? "Suspended" : debts.length > 0 ? "Blocked" : "Active");
  return (
    <Panel title={name || "Erased customer"}>
      <Facts
        values={{
          Email: mail || "none",
          Account: accountId,
          Principal: principalId,
          Level: levelName,
          Status: status,
        }}
      />
      <Debts accountId={accountId} debts={debts} />
      <Form
        actions={{
          "Set level": () => command("customers.set-level", { accountId, level, note: levelNote.value }),
        }}
      >
        <Choice
          label="Level"
          options={levels.map((each) => [each.level, each.name] as const)}
          value={level}
          onChange={setLevel}
        />
        <TextField label="Note" placeholder="such as a case number" {...levelNote} />
      </Form>
      <Form isIrreversible actions={measures}>
        <TextField label="Reason" {...note} />
      </Form>
    </Panel>
  );
}

function Orders({ accountId }: OfAccount): JSX.Element {
  const marketOf = (marketId: number) => markets.value.find((each) => each.marketId === marketId);
  return (
    <Panel title="Open orders">
      <Table
        rows={useQuery("exchange.open-orders", { accountId }).data?.orders}
        empty="None."
        columns={{
          Market: ({ marketId }) => marketOf(marketId)?.symbol,
          Side: (order) => order.side,
          Price: ({ marketId, priceTicks }) =>
            priceTicks ? marketOf(marketId)?.units.priceText(priceTicks) : "Market",
          Remaining: ({ marketId, remainingLots }) => marketOf(marketId)?.units.quantityText(remainingLots),
        }}
      />
    </Panel>
  );
}

function Movements({ accountId }: OfAccount): JSX.Element {
  const [asset, choice] = useAssetChoice([...useSession().assets.values()]);
  return (
    <Panel title="Movements">
      {choice}
      {asset && <Statement key={asset.assetId} accountId={accountId} assetId={asset.assetId} />}
    </Panel>
  );
}

function Statement({ accountId, assetId }: OfAccount & { readonly assetId: number }): JSX.Element {
  const [cursor, pages] = usePages<string>();
  const { data, error } = useAnswer(`${accountId} ${assetId} ${cursor}`, () =>
    fullPage("changes", { ...PAGE, ...(cursor !== undefined && { cursor }) }, (part) =>
      query("accounts.statement", { accountId, assetId, ...part }),
    ),
  );
  const inWords = (reason: string): string => reason.replaceAll(/[A-Z]/g, " $&").toLowerCase();
  return (
    <>
      <Failure error={error} />
      <Table
        rows={data?.changes}
        empty="None."
        columns={{
          Time: (row) => formatTime(row.timeUs),
          Reason: (row) => (
            <>
              {row.extension === "customers" && row.reason.startsWith("transfer")
                ? "withdrawal fee"
                : inWords(row.reason)}{" "}
              {row.withdrawalId}
              <div class="dim long">{row.reference}</div>
            </>
          ),
          Change: (row) => formatAmount(row.change, assetId),
          Balance: ({ balance }) => balance !== undefined && formatAmount(balance, assetId),
        }}
      />
      {pages(data?.cursor)}
    </>
  );
}

function SignIns({ accountId }: OfAccount): JSX.Element {
  const [cursor, pages] = usePages<string>();
  const { data, error } = useQuery("customers.sign-ins", { accountId, cursor, ...PAGE });
  return (
    <Panel title="Sign-ins">
      <Failure error={error} />
      <Table
        rows={data?.rows}
        empty="None."
        columns={{
          Time: (row) => formatTime(row.timeUs),
          Method: ({ method }) => (method === "mail" ? "email" : method),
          Network: (row) => row.network,
        }}
      />
      {pages(data?.cursor)}
    </Panel>
  );
}

export function Actions({ accountId }: OfAccount): JSX.Element {
  const [cursor, pages] = usePages<string>();
  const { data, error } = useQuery("customers.actions", { accountId, cursor, ...PAGE });
  return (
    <Panel title={accountId === 0 ? "Actions that concern no single customer" : "Actions"}>
      <Failure error={error} />
      <Table
        rows={data?.rows}
        empty="None."
        columns={{
          Time: (row) => formatTime(row.timeUs),
          By: ({ principalId }) =>
            principalId === 0 ? (
              "Verification provider"
            ) : (
              <PrincipalName key={principalId} principalId={principalId} />
            ),
          Action: ({ action, note }) => (
            <>
              {action}
              <div class="dim long">{note}</div>
            </>
          ),
        }}
      />
      {pages(data?.cursor)}
    </Panel>
  );
}

/** Customers choose their names, so the id stays beside it. */
export function PrincipalName({ principalId }: { readonly principalId: number }): JSX.Element {
  const [name, setName] = useState("");
  useEffect(
    () =>
      void query("access.principal", { principalId }).then(
        (found) => setName(found.name),
        () => setName("Principal"), // The id beside it identifies the person.
      ),
    [],
  );
  return (
    <>
      {name} <span class="dim">({principalId})</span>
    </>
  );
}
