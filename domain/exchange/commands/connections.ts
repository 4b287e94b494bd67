import type { Context } from "../../contract/context.ts";
import { CancelReason, type Decoder, encoders, RejectionCode } from "../exchange-messages.ts";
import type { Cancellations } from "./cancellations.ts";
import type { Trading } from "../trading/trading.ts";

const GRACE_US_MAX = 600_000_000;
/** Delay of a timer beyond which the cluster had no leader when the timer was due. */
const LATE_US = 500_000;

/** A connection whose loss cancels the orders of an account. */
export interface Connection {
  readonly sessionId: number;
  /** Position of the command that began the watch. */
  readonly connectionId: number;
  readonly graceUs: number;
  /** True if orders that protect a position stay. */
  readonly keepsProtection: boolean;
}

/** Cancels the orders of accounts whose watched connection is lost. Cold. */
export class Connections {
  private readonly connectionOver = new encoders.ConnectionOver();

  constructor(
    private readonly trading: Trading,
    private readonly cancellations: Cancellations,
  ) {}

  /** Watches a connection. It replaces the account's previous one, whose loss then has no effect. */
  onCancelOnDisconnect(command: Decoder<"CancelOnDisconnect">, context: Context): void {
    const { accounts, connections } = this.trading;
    const { accountId } = command;
    const refusal = accounts.authorize(accountId, context.principalId, context.roles);
    if (refusal !== 0) return context.reject(refusal, accountId);
    const graceUs = command.hasGraceUs ? command.graceUs : 0;
    if (graceUs > GRACE_US_MAX) return context.reject(RejectionCode.BadTimeout, GRACE_US_MAX);
    this.connectionOver.cancel(context, accountId);
    const connectionId = command.isWanted ? context.position : 0;
    const keepsProtection = command.hasKeepsProtection && command.keepsProtection;
    const connection = { sessionId: context.sessionId, connectionId, graceUs, keepsProtection };
    if (command.isWanted) connections.set(accountId, connection);
    else connections.delete(accountId);
    new encoders.DisconnectWatched().reply(context).set({ accountId, connectionId });
  }

  /** Handles the report of a gateway that a connection is lost. */
  onConnectionLost({ accountId, connectionId }: Decoder<"ConnectionLost">, context: Context): void {
    const { accounts, connections } = this.trading;
    const refusal = accounts.authorize(accountId, context.principalId, context.roles);
    if (refusal !== 0) return context.reject(refusal, accountId);
    const connection = connections.get(accountId);
    let orderCount = 0;
    if (connection?.connectionId === connectionId) {
      if (connection.graceUs === 0) orderCount = this.cancelAll(accountId, connection, context);
      else this.wait(accountId, connection, context);
    }
    new encoders.CancelAllConfirmed().reply(context).set({ accountId, orderCount });
  }

  /**
   * Begins the time for a new connection of every account that the session watched. Each account then has a
   * step of its own.
   */
  onSessionClosed(context: Context): void {
    const accounts = [...this.trading.connections].toSorted(([a], [b]) => a - b);
    for (const [accountId, connection] of accounts) {
      if (connection.sessionId === context.sessionId) this.wait(accountId, connection, context);
    }
  }

  onConnectionOver(
    { key: accountId, connectionId, endsAtUs }: Decoder<"ConnectionOver">,
    context: Context,
  ): void {
    const connection = this.trading.connections.get(accountId);
    if (connection?.connectionId !== connectionId) return;
    // No client could connect again while there was no leader, so it gets the time once more.
    const isLate = connection.graceUs > 0 && context.now - endsAtUs > LATE_US;
    if (isLate) return this.wait(accountId, connection, context);
    this.cancelAll(accountId, connection, context);
  }

  private wait(accountId: number, { connectionId, graceUs }: Connection, context: Context): void {
    const endsAtUs = context.now + graceUs;
    this.connectionOver.schedule(context, endsAtUs, accountId).set({ connectionId, endsAtUs });
  }

  private cancelAll(accountId: number, { keepsProtection }: Connection, context: Context): number {
    this.trading.connections.delete(accountId);
    return this.cancellations.endAll(accountId, CancelReason.Disconnected, context, keepsProtection);
  }
}
