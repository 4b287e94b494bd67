import type { Context, StateReader, StateWriter } from "../../contract/context.ts";
import type { Extensions } from "../../contract/services/extensions/extensions.ts";
import {
  key,
  list,
  number,
  type StateOf,
  StoredEntity,
  text,
} from "../../contract/services/state/stored-entity.ts";
import { invariant } from "../../contract/values/invariant.ts";
import { EXTERNAL_ACCOUNT } from "../accounts.ts";
import { BalanceReason, type Decoder, encoders, RejectionCode } from "../accounts-messages.ts";
import type { Ledger } from "../ledger.ts";
import type { Movements } from "../movements.ts";
import { HOLDS_MAX } from "./custody-definitions.ts";

/** `extension` is empty for operators. */
const holdFields = { assetId: number, extension: text, amount: number };
type Hold = Readonly<StateOf<typeof holdFields>>;
const storedHolds = new StoredEntity("heldFunds", { accountId: key, holds: list("holdCount", holdFields) });
const storedIssuers = new StoredEntity("issuer", { assetId: key, extension: text });

export interface CustodyCopy {
  readonly holds: readonly { readonly accountId: number; readonly holds: readonly Hold[] }[];
  readonly issuers: readonly { readonly assetId: number; readonly extension: string }[];
}

/**
 * Keeps what extensions hold and issue. Cold path.
 *
 * Invariants, whatever an extension does:
 * - It releases only what it has held, so orders, withdrawals and other extensions stay covered.
 * - It issues only assets that it has created, so it cannot make money.
 */
export class Custody {
  private readonly holds = new Map<number, readonly Hold[]>();
  /** Extension that has created an asset, by the asset's id. */
  readonly issuers: Map<number, string> = new Map();

  constructor(
    private readonly ledger: Ledger,
    private readonly movements: Movements,
    private readonly extensions: Extensions,
  ) {}

  onHoldFunds({ accountId, assetId, amount }: Decoder<"HoldFunds">, context: Context): void {
    if (!this.movements.mayMove(accountId, assetId, amount, context)) return;
    const free = this.ledger.freeOf(accountId, assetId);
    if (amount > free) return context.reject(RejectionCode.InsufficientFunds, free);
    this.changeHold(accountId, { assetId, extension: this.extensions.actor?.name ?? "", amount }, context);
  }

  onReleaseFunds(command: Decoder<"ReleaseFunds">, context: Context): void {
    const { actor } = this.extensions;
    const { accountId, assetId, amount, extension = actor?.name ?? "" } = command.toObject();
    if (actor !== undefined && extension !== actor.name) return context.reject(RejectionCode.Forbidden);
    if (!this.movements.mayMove(accountId, assetId, amount, context)) return;
    this.changeHold(accountId, { assetId, extension, amount: -amount }, context);
  }

  onIssueAsset({ accountId, assetId, amount }: Decoder<"IssueAsset">, context: Context): void {
    const { movements } = this;
    if (!movements.mayMove(accountId, assetId, amount, context) || !this.isIssuer(assetId, context)) return;
    const code = movements.transfer(EXTERNAL_ACCOUNT, accountId, assetId, amount);
    if (code !== 0) return context.reject(code, amount);
    movements.confirm(accountId, assetId, context);
    movements.publish(accountId, assetId, amount, BalanceReason.TransferIn, context);
  }

  onRedeemAsset({ accountId, assetId, amount }: Decoder<"RedeemAsset">, context: Context): void {
    const { ledger, movements } = this;
    if (!movements.mayMove(accountId, assetId, amount, context) || !this.isIssuer(assetId, context)) return;
    const code = movements.transfer(accountId, EXTERNAL_ACCOUNT, assetId, amount);
    if (code !== 0) return context.reject(code, ledger.freeOf(accountId, assetId));
    movements.confirm(accountId, assetId, context);
    movements.publish(accountId, assetId, amount, BalanceReason.TransferOut, context);
  }

  onBalance({ accountId, assetId }: Decoder<"Balance">, context: Context): void {
    const { ledger } = this;
    if (!this.movements.mayAct(accountId, context)) return;
    if (!ledger.hasAsset(assetId)) return context.reject(RejectionCode.UnknownAsset, assetId);
    const [free, held] = [ledger.freeOf(accountId, assetId), ledger.heldOf(accountId, assetId)];
    new encoders.BalanceState().reply(context).set({ accountId, assetId, free, held });
  }

  onHeldFunds({ accountId }: Decoder<"HeldFunds">, context: Context): void {
    if (!this.movements.mayAct(accountId, context)) return;
    const holds = (this.holds.get(accountId) ?? []).map((hold) => ({
      ...hold,
      extension: hold.extension || undefined,
    }));
    new encoders.HeldFundsList().reply(context).set({ accountId, holds });
  }

  violations(): string[] {
    return [...this.holds].flatMap(([accountId, holds]) =>
      holds
        .filter(({ assetId, amount }) => amount > this.ledger.heldOf(accountId, assetId))
        .map(({ assetId }) => `account ${accountId}: a hold of asset ${assetId} is not covered`),
    );
  }

  write(writer: StateWriter, version: number): void {
    const { holds, issuers } = this.copyState();
    storedHolds.write(writer, version, holds);
    storedIssuers.write(writer, version, issuers);
  }

  read(reader: StateReader, version: number): void {
    this.adoptState({
      holds: [...storedHolds.read(reader, version)],
      issuers: [...storedIssuers.read(reader, version)],
    });
  }

  copyState(): CustodyCopy {
    return {
      holds: Array.from(this.holds, ([accountId, holds]) => ({ accountId, holds })),
      issuers: Array.from(this.issuers, ([assetId, extension]) => ({ assetId, extension })),
    };
  }

  adoptState(copied: CustodyCopy): void {
    for (const { accountId, holds } of copied.holds) this.holds.set(accountId, holds);
    for (const { assetId, extension } of copied.issuers) this.issuers.set(assetId, extension);
  }

  private isIssuer(assetId: number, context: Context): boolean {
    const { actor } = this.extensions;
    if (actor !== undefined && this.issuers.get(assetId) === actor.name) return true;
    context.reject(RejectionCode.NotIssuer);
    return false;
  }

  /** @param change its amount is negative for a release */
  private changeHold(accountId: number, change: Hold, context: Context): void {
    const { assetId, extension, amount } = change;
    const before = this.holds.get(accountId) ?? [];
    const own = before.find((hold) => hold.assetId === assetId && hold.extension === extension);
    const total = (own?.amount ?? 0) + amount;
    if (total < 0) return context.reject(RejectionCode.NotHeld, own?.amount ?? 0);
    const after = [
      ...before.filter((hold) => hold !== own),
      ...(total > 0 ? [{ ...change, amount: total }] : []),
    ];
    if (after.length > HOLDS_MAX) return context.reject(RejectionCode.TooManyHolds);
    this.setHolds(accountId, after, assetId, amount);
    this.extensions.actor?.undos?.push(() => this.setHolds(accountId, before, assetId, -amount));
    this.movements.confirm(accountId, assetId, context);
    this.movements.publish(accountId, assetId, 0, BalanceReason.Hold, context);
  }

  private setHolds(accountId: number, holds: readonly Hold[], assetId: number, change: number): void {
    invariant(this.ledger[change > 0 ? "hold" : "release"](accountId, assetId, Math.abs(change)) === 0);
    if (holds.length === 0) this.holds.delete(accountId);
    else this.holds.set(accountId, holds);
  }
}
