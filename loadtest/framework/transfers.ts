import { randomUUID } from "node:crypto";
import { AccountsClient } from "@lockstep/domain/accounts/accounts-messages";
import { exchangeNode } from "../bench/cluster-processes.ts";
import { headers, type Requests } from "../bench/http-target.ts";
import { done, OPERATOR, PortChannel } from "../bench/port-channel.ts";
import type { DatabaseLoad } from "../bench/postgres/postgres-comparison.ts";
import { xorshift } from "../bench/xorshift.ts";

const PATH = "/v1/accounts/transfer";
const ACCOUNTS = 10_000;
const FUNDS = 1_000_000_000;

/** As Lockstep does, it remembers the key and writes a statement line for each side. Updating in one order avoids deadlocks. */
const SCHEMA = `
  create table account (id int primary key, free bigint not null check (free >= 0)) with (fillfactor = 50);
  create table line (
    account int, id bigserial, amount bigint, balance bigint, at timestamptz default now(), primary key (account, id)
  );
  create table request (key uuid primary key);
  insert into account select id, ${FUNDS} from generate_series(1, ${ACCOUNTS}) id;

  create function transfer(payer int, payee int, sum bigint, key uuid) returns bigint language plpgsql as $$
  declare
    payer_free bigint;
    payee_free bigint;
  begin
    insert into request values (key);
    -- The lower id comes last, so that the account which all pay is locked as briefly as possible.
    if payee > payer then update account set free = free + sum where id = payee returning free into payee_free; end if;
    update account set free = free - sum where id = payer returning free into payer_free;
    if payee < payer then update account set free = free + sum where id = payee returning free into payee_free; end if;
    insert into line (account, amount, balance) values (payer, -sum, payer_free), (payee, sum, payee_free);
    return payer_free;
  end $$`;

/** Makes transfers with an `Idempotency-Key`. @param payees number of the first accounts that are paid */
function transfers(what: string, payees: number): DatabaseLoad {
  const random = xorshift(0x9e3779b9);
  const requests: Requests = () => [
    {
      method: "POST",
      setupRequest(request) {
        const payee = random() % payees;
        const payer = (payee + 1 + (random() % (ACCOUNTS - 1))) % ACCOUNTS;
        const body = JSON.stringify({ accountId: payer + 1, toAccountId: payee + 1, assetId: 1, amount: 1 });
        return { ...request, headers: { ...headers, "idempotency-key": randomUUID() }, body };
      },
    },
  ];
  return {
    what,
    route: {
      node: exchangeNode,
      path: PATH,
      async prepare(cluster) {
        const accounts = new AccountsClient(new PortChannel(cluster.client()));
        const { assetId } = done(await accounts.createAsset({ code: "EUR", decimals: 2 }));
        const open = async (): Promise<void> => {
          const { accountId } = done(await accounts.openAccount({ ownerPrincipalId: OPERATOR.principalId }));
          done(await accounts.deposit({ accountId, assetId, amount: FUNDS }));
        };
        await Promise.all(Array.from({ length: ACCOUNTS }, open));
        return requests;
      },
    },
    schema: SCHEMA,
    sqlRoutes: [
      {
        path: PATH,
        fields: ["accountId", "toAccountId", "amount"],
        text: "select transfer($1, $2, $3, $4) as free",
        isKeyed: true,
      },
    ],
    requests: () => requests,
    invariant: `select sum(free) = ${ACCOUNTS * FUNDS} and (select count(*) from line) = 2 * (select count(*) from request) as holds from account`,
  };
}

export const anyTransfers: DatabaseLoad = transfers(
  "keyed transfers between any of 10,000 accounts",
  ACCOUNTS,
);
export const hotTransfers: DatabaseLoad = transfers("keyed transfers to one account", 1);
