import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { decodeAccountsReply, encoders } from "@lockstep/domain/accounts/accounts-messages";
import { Role } from "@lockstep/domain/contract/context";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { Outcome } from "@lockstep/domain/contract/cluster-port";
import type { DepositLedger } from "@lockstep/test-kit/processes/deposit-ledger";

const READER = { principalId: 1, roles: Role.Operator };
const READ_EVERY_MS = 20;
const TIMEOUT_MS = 3_000;

/** Results of linearizable reads of every node. */
export interface ReadCount {
  readonly answered: number;
  /** Reads without a leader in time, or of a node that was down. */
  readonly unanswered: number;
  /** Answers that lacked a deposit which was acknowledged before the read was sent. */
  readonly stale: number;
  /** Answers with money that had not been sent yet. */
  readonly invented: number;
}

/**
 * Queries each node repeatedly for the balance of the ledger's account, as a linearizable read: it must have at least
 * the money acknowledged when the read was sent, and at most the money sent when it was answered.
 */
export class LedgerReads {
  private answered = 0;
  private unanswered = 0;
  private stale = 0;
  private invented = 0;
  private readonly timer: NodeJS.Timeout;

  /** @param clients clients, one for each node, connected to that node alone; stopped with this object */
  constructor(
    private readonly ledger: DepositLedger,
    private readonly clients: readonly ClusterClient[],
  ) {
    const message = new MessageBuffer();
    new encoders.Balances().claim(message).set({ accountId: ledger.accountId });
    const query = message.copy();
    this.timer = setInterval(() => {
      for (const client of clients) this.read(client, query);
    }, READ_EVERY_MS);
  }

  stop(): ReadCount {
    clearInterval(this.timer);
    const { answered, unanswered, stale, invented } = this;
    for (const client of this.clients) client.stop();
    return { answered, unanswered, stale, invented };
  }

  private read(client: ClusterClient, query: Uint8Array): void {
    const { ledger } = this;
    const least = ledger.acknowledgedAmount;
    const onAnswer = (_tag: number, outcome: Outcome, bytes: Uint8Array): void => {
      const reply = outcome === Outcome.Replied ? decodeAccountsReply(bytes) : undefined;
      if (reply?.template !== "BalanceList") {
        this.unanswered++;
        return;
      }
      this.answered++;
      const free = reply.balances[0]?.free ?? 0;
      if (free < least) this.stale++;
      if (free > ledger.sentAmount) this.invented++;
    };
    const options = { consistency: "linearizable", timeoutMs: TIMEOUT_MS } as const;
    client.query(READER, query, options, { onAnswer }, 0);
  }
}
