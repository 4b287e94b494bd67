import type { ModelChoice } from "../../checkers/history-file.ts";
import { encodeAccountsRequest } from "../../drawing/request-encoder.ts";
import type { Random } from "../../drawing/random.ts";
import { decodeAccountsReply } from "@lockstep/domain/accounts/accounts-messages";
import type { AccountInput, AccountOutput } from "../../models/account-model.ts";
import { ASSET, OPERATOR } from "./people.ts";
import { type Request, type Script, unexpected } from "./script.ts";

const assetId = ASSET.quote;
const DEPOSIT_MAX = 100;
const WITHDRAWAL_MAX = 150;

/** Deposits, withdrawals and queries of one account, which serves as this load's register. */
export class SavingsScript implements Script<AccountInput, AccountOutput> {
  readonly object: string;
  readonly model: ModelChoice = { model: "account" };

  constructor(private readonly accountId: number) {
    this.object = `account ${accountId}`;
  }

  draw(random: Random): AccountInput {
    const kind = random.pick(["deposit", "withdraw", "balance"] as const);
    if (kind === "balance") return { kind };
    return { kind, amount: random.between(1, kind === "deposit" ? DEPOSIT_MAX : WITHDRAWAL_MAX) };
  }

  request(input: AccountInput): Request {
    const { accountId } = this;
    const isQuery = input.kind === "balance";
    const message = isQuery
      ? encodeAccountsRequest("Balances", { accountId })
      : encodeAccountsRequest(input.kind === "deposit" ? "Deposit" : "Withdraw", {
          accountId,
          assetId,
          amount: input.amount,
        });
    return { caller: OPERATOR, message, isQuery };
  }

  read(input: AccountInput, bytes: Uint8Array): AccountOutput {
    const reply = decodeAccountsReply(bytes);
    if (reply.template === "BalanceMoved") return reply.free;
    if (reply.template === "BalanceList") {
      return reply.balances.find((one) => one.assetId === assetId)?.free ?? 0;
    }
    if (reply.template === "Rejected" && input.kind === "withdraw") return "too little";
    throw unexpected(input, reply);
  }
}
