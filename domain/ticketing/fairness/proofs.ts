import type { Context } from "../../contract/context.ts";
import { type Decoder, encoders, RejectionCode } from "../ticketing-messages.ts";
import type { Office } from "../office/office.ts";

/** Longest time for which a show may trust a proof. */
export const proofUsMax = 86_400_000_000;

/**
 * Times at which accounts proved that a person uses them. Services outside the cluster check the proofs, such
 * as a puzzle, a payment service or a phone number.
 */
export class Proofs {
  /** Cluster time of each account's proof, in the order of the times. */
  readonly provedAt: Map<number, number> = new Map();

  note(accountId: number, now: number): void {
    this.provedAt.delete(accountId);
    this.provedAt.set(accountId, now);
    for (const [oldest, at] of this.provedAt) {
      if (at + proofUsMax > now) break;
      this.provedAt.delete(oldest);
    }
  }

  /** @param proofUs time for which the show trusts a proof; 0 if it needs none */
  isProved(accountId: number, proofUs: number, now: number): boolean {
    return proofUs === 0 || (this.provedAt.get(accountId) ?? -Infinity) + proofUs > now;
  }
}

export function confirmCustomer(
  { accounts, proofs }: Pick<Office, "accounts" | "proofs">,
  { accountId }: Decoder<"ConfirmCustomer">,
  context: Context,
): void {
  if (!accounts.hasAccount(accountId)) return context.reject(RejectionCode.UnknownAccount, accountId);
  proofs.note(accountId, context.now);
  new encoders.CustomerConfirmed().reply(context).set({ accountId });
}
