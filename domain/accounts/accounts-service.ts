import {
  type ArrayCopier,
  type Bound,
  type Context,
  Role,
  type Service,
  type StateReader,
  type StateWriter,
} from "../contract/context.ts";
import { EXTERNAL_ACCOUNT } from "./accounts.ts";
import {
  type AccountsHandlers,
  accountsService,
  BalanceReason,
  type Decoder,
  encoders,
  RejectionCode,
} from "./accounts-messages.ts";
import { Extensions } from "../contract/services/extensions/extensions.ts";
import type { Hook } from "../contract/services/extensions/hook.ts";
import type { Transfer, Withdrawal } from "./accounts-hooks.ts";
import type { BlocksCopy } from "./blocks/block-table.ts";
import { Blocks } from "./blocks/blocks.ts";
import { Debts, type DebtsCopy } from "./debts/debts.ts";
import { DemoMark } from "./demo/demo-mark.ts";
import { Custody, type CustodyCopy } from "./custody/custody.ts";
import {
  assetsMax,
  type FundingLimits,
  fundingLimits,
  hasRoom,
  HOLDERS_PAGE_MAX,
} from "./accounts-limits.ts";
import { ACCOUNT_IDS_END, ASSET_IDS_END } from "./balances/balance-key.ts";
import type { EnteredText, TextHandling } from "../contract/values/personal.ts";
import { DESTINATION, OWNER_KEY } from "./personal-texts.ts";
import type { Funding } from "./funding/funding.ts";
import { type FundingCopy } from "./funding/funding.ts";
import type { Ledger, LedgerCopy } from "./ledger.ts";
import { Movements } from "./movements.ts";
import { MANY_ASSETS, FORGOTTEN_REFERENCES, MORE_DECIMALS, PAY_OUTS } from "./accounts-versions.ts";
import { hasDenseRoom } from "./legacy/dense-ledger.ts";
import { VersionedFunding } from "./legacy/versioned-funding.ts";
import { invariant } from "../contract/values/invariant.ts";
import { skippedIds } from "../contract/values/restored-ids.ts";
import { WithdrawalLimits, type WithdrawalsCopy } from "./withdrawal-limits.ts";
import { pageOfIds } from "../contract/values/id-pages.ts";

const DECIMALS_MAX_1 = 18;
/**
 * Most decimals of an asset. Amounts are below 2^53, so with more decimals fewer than 9,000 units of an asset
 * could exist.
 */
const DECIMALS_MAX = 12;
/** Ids of which a restore skips a part: each takes a few bytes. */
const SKIPPED_AMONG = 2 ** 20;
/** Most accounts in one reply. */
const LISTED_ACCOUNTS_MAX = 1_000;
/**
 * Range of account ids that a page of holders covers. It bounds the work on balances that have fallen to zero, which
 * cannot be counted instead: a node that began with a snapshot has none.
 */
const HOLDERS_RANGE = 2 ** 18;

/** Creates the accounts service over a ledger that other services share. */
export function createAccounts(ledger: Ledger, extensions?: Extensions): Service {
  return accountsService(new AccountsOffice(ledger, extensions));
}

interface OfficeCopy {
  readonly ledger: LedgerCopy;
  readonly withdrawals: WithdrawalsCopy;
  readonly funding: FundingCopy;
  readonly custody: CustodyCopy;
  readonly debts: DebtsCopy;
  readonly blocks: BlocksCopy;
  readonly isDemo: boolean;
}

/** Handles the commands and queries of the accounts contract. */
export class AccountsOffice implements Omit<
  AccountsHandlers,
  keyof WithdrawalLimits | keyof Funding | keyof Custody | keyof Debts | keyof Blocks | keyof DemoMark
> {
  readonly handledBy: readonly [WithdrawalLimits, Funding, Custody, Debts, Blocks, DemoMark];
  private readonly debts: Debts;
  private readonly demo: DemoMark;
  private readonly movements: Movements;
  private readonly beforeWithdrawal: Hook<Withdrawal>;
  private readonly beforeTransfer: Hook<Transfer>;

  constructor(
    private readonly ledger: Ledger,
    private readonly extensions: Extensions = new Extensions(),
    tableLimits: FundingLimits = fundingLimits,
  ) {
    this.beforeWithdrawal = extensions.hook("beforeWithdrawal");
    this.beforeTransfer = extensions.hook("beforeTransfer");
    this.movements = new Movements(ledger, extensions);
    const limits = new WithdrawalLimits(ledger, extensions.hook("afterWithdrawalLimit"));
    this.debts = new Debts(ledger, this.movements, extensions, tableLimits);
    this.demo = new DemoMark(ledger);
    this.handledBy = [
      limits,
      new VersionedFunding(ledger, this.movements, limits, extensions, tableLimits, this.debts),
      new Custody(ledger, this.movements, extensions),
      this.debts,
      new Blocks(ledger, this.movements, extensions),
      this.demo,
    ];
  }

  /** A request that names no known account gets the key of principal 0, and is then rejected. */
  beforeEncryption({ text, sibling, path }: EnteredText): TextHandling {
    const idOf = (name: string): number => Number(sibling(name) ?? 0);
    const [, funding] = this.handledBy;
    const accountId = funding.accountOf(idOf("withdrawalId")) ?? this.debts.accountOf(idOf("debtId"));
    return {
      ...(path === "RequestWithdrawal.destination" && { text: text.trim(), inHooksAs: DESTINATION }),
      of: [OWNER_KEY, this.ledger.ownerOf(accountId ?? idOf("accountId"))],
    };
  }

  onCreateAsset(command: Decoder<"CreateAsset">, context: Context): void {
    const { code, decimals } = command;
    if (code === "") return context.reject(RejectionCode.BadAssetCode);
    if (decimals > (context.version < MORE_DECIMALS ? DECIMALS_MAX_1 : DECIMALS_MAX)) {
      return context.reject(RejectionCode.BadDecimals, decimals);
    }
    const taken = this.ledger.assetOf(code);
    if (taken !== 0) return context.reject(RejectionCode.AssetCodeTaken, taken);
    if (!this.hasRoomFor(0, 1, context) || this.ledger.assetsCount === ASSET_IDS_END) {
      return context.reject(RejectionCode.LedgerFull);
    }
    const assetId = this.ledger.createAsset({ code, decimals });
    new encoders.AssetCreated().reply(context).assetId = assetId;
    const { actor } = this.extensions;
    if (actor === undefined) return;
    const { issuers } = this.handledBy[2];
    issuers.set(assetId, actor.name);
    actor.undos?.push(() => {
      issuers.delete(assetId);
      this.ledger.undoCreateAsset();
    });
  }

  onRetireAsset({ assetId }: Decoder<"RetireAsset">, context: Context): void {
    const { ledger } = this;
    if (!ledger.hasAsset(assetId)) return context.reject(RejectionCode.UnknownAsset, assetId);
    if (ledger.isAssetUsed(assetId)) return context.reject(RejectionCode.AssetInUse, assetId);
    const total = -ledger.freeOf(EXTERNAL_ACCOUNT, assetId);
    if (total > 0) return context.reject(RejectionCode.AssetHasHolders, total);
    const asset = ledger.assetAt(assetId);
    ledger.retireAsset(assetId);
    this.handledBy[0].forget(assetId);
    this.handledBy[2].issuers.delete(assetId);
    new encoders.AssetRetired().reply(context).assetId = assetId;
    new encoders.AssetRemoved().publish(context).set({ assetId, ...asset });
  }

  onOpenAccount(command: Decoder<"OpenAccount">, context: Context): void {
    if (!this.hasRoomFor(1, 0, context)) return context.reject(RejectionCode.LedgerFull);
    const accountId = this.ledger.openAccount(command.ownerPrincipalId);
    this.extensions.actor?.undos?.push(() => this.ledger.undoOpenAccount());
    new encoders.AccountOpened().reply(context).accountId = accountId;
  }

  onVersionActivated(context: Context): void {
    if (context.version === FORGOTTEN_REFERENCES) this.handledBy[1].dateReferences(context);
  }

  /** Skips account ids, so that a deposit for an account of the lost time reaches no other customer. */
  onRestored(context: Context): void {
    const { accountsCount, isCopy } = this.ledger;
    if (isCopy) return;
    let count = skippedIds(context, Math.max(SKIPPED_AMONG, 16 * accountsCount));
    while (count > 0 && !this.hasRoomFor(2 * count, 0, context)) count >>= 1;
    this.ledger.skipAccounts(count);
  }

  onDeposit(command: Decoder<"Deposit">, context: Context): void {
    const { accountId, assetId, amount } = command;
    if (!this.movements.mayMove(accountId, assetId, amount, context)) return;
    const code = this.ledger.transfer(EXTERNAL_ACCOUNT, accountId, assetId, amount);
    if (code !== 0) return context.reject(code, amount);
    this.movements.confirm(accountId, assetId, context);
    this.movements.publish(accountId, assetId, amount, BalanceReason.Deposit, context);
    this.debts.collect(accountId, context);
  }

  onWithdraw(command: Decoder<"Withdraw">, context: Context): void {
    const { accountId, assetId, amount } = command;
    const isOperator = (context.roles & Role.Operator) !== 0;
    if (!isOperator && context.version < PAY_OUTS) return context.reject(RejectionCode.Forbidden);
    if (!this.movements.mayMove(accountId, assetId, amount, context)) return;
    const { owed } = this.ledger;
    const owedAmount = owed.of(accountId, assetId);
    if (!isOperator && amount > owedAmount) return context.reject(RejectionCode.NotOwed, owedAmount);
    const [limits] = this.handledBy;
    if (!limits.admit(command, context)) return;
    const freeAmount = this.ledger.freeOf(accountId, assetId);
    const isCovered = amount <= freeAmount;
    if (isCovered && !this.beforeWithdrawal.ask({ accountId, assetId, amount, freeAmount }, context)) return;
    const code = this.ledger.transfer(accountId, EXTERNAL_ACCOUNT, assetId, amount);
    if (code !== 0) {
      this.extensions.drop();
      return context.reject(code, freeAmount);
    }
    this.extensions.keep(context);
    owed.take(accountId, assetId, amount);
    limits.note(command, context);
    this.movements.confirm(accountId, assetId, context);
    this.movements.publish(accountId, assetId, amount, BalanceReason.Withdrawal, context);
    if (amount > owedAmount || context.version < PAY_OUTS) return;
    const { principalId } = context;
    new encoders.PaidOut().publish(context).set({ principalId, accountId, assetId, amount });
  }

  onTransfer(command: Decoder<"Transfer">, context: Context): void {
    const { accountId, assetId, amount, toAccountId } = command;
    if (!this.movements.mayAct(accountId, context)) return;
    if (this.ledger.isSuspended(accountId) && this.extensions.actor?.exemptAccountId !== accountId) {
      return context.reject(RejectionCode.AccountSuspended, accountId);
    }
    if (!this.movements.mayMove(accountId, assetId, amount, context)) return;
    if (!this.ledger.hasAccount(toAccountId)) {
      return context.reject(RejectionCode.UnknownAccount, toAccountId);
    }
    const freeAmount = this.ledger.freeOf(accountId, assetId);
    if (amount > freeAmount) return context.reject(RejectionCode.InsufficientFunds, freeAmount);
    if (this.beforeTransfer.isUsed) {
      if (!this.beforeTransfer.ask({ accountId, assetId, amount, freeAmount, toAccountId }, context)) return;
      this.extensions.keep(context);
    }
    invariant(this.movements.transfer(accountId, toAccountId, assetId, amount) === 0);
    this.movements.confirm(accountId, assetId, context);
    this.movements.publish(accountId, assetId, amount, BalanceReason.TransferOut, context);
    this.movements.publish(toAccountId, assetId, amount, BalanceReason.TransferIn, context);
    this.debts.collect(toAccountId, context);
  }

  onBalances(query: Decoder<"Balances">, context: Context): void {
    const { accountId } = query;
    if (!this.movements.mayAct(accountId, context)) return;
    const balances = pageOfIds(this.ledger.assetsOf(accountId), query.toObject()).map((assetId) => {
      return {
        assetId,
        free: this.ledger.freeOf(accountId, assetId),
        held: this.ledger.heldOf(accountId, assetId),
      };
    });
    new encoders.BalanceList().reply(context).set({ accountId, balances });
  }

  onListHolders(query: Decoder<"ListHolders">, context: Context): void {
    const { ledger } = this;
    const { assetId, cursor = 0, pageSize = HOLDERS_PAGE_MAX } = query.toObject();
    if (!ledger.hasAsset(assetId)) return context.reject(RejectionCode.UnknownAsset, assetId);
    const countMax = Math.max(1, Math.min(pageSize, HOLDERS_PAGE_MAX));
    const holders: { accountId: number; free: number; held: number }[] = [];
    let next = cursor + HOLDERS_RANGE;
    for (const accountId of ledger.holdersOf(assetId, Math.max(1, cursor), next)) {
      if (holders.length === countMax) {
        next = accountId;
        break;
      }
      holders.push({
        accountId,
        free: ledger.freeOf(accountId, assetId),
        held: ledger.heldOf(accountId, assetId),
      });
    }
    const isLast = next >= ledger.accountsCount;
    new encoders.HolderList().reply(context).set({ assetId, cursor: isLast ? undefined : next, holders });
  }

  onAssets(query: Decoder<"Assets">, context: Context): void {
    const assetIds = pageOfIds(this.ledger.assetIds(), query.toObject());
    const assets = assetIds.map((assetId) => ({ assetId, ...this.ledger.assetAt(assetId) }));
    new encoders.AssetList().reply(context).set({ assets });
  }

  onAccount(query: Decoder<"Account">, context: Context): void {
    const { accountId } = query;
    if (!this.movements.mayAct(accountId, context)) return;
    const ownerPrincipalId = this.ledger.ownerOf(accountId);
    const suspended = this.ledger.isSuspended(accountId);
    new encoders.AccountState().reply(context).set({ accountId, ownerPrincipalId, suspended });
  }

  onMyAccounts(query: Decoder<"MyAccounts">, context: Context): void {
    const after = query.hasAfterAccountId ? query.afterAccountId : 0;
    const owner = query.hasOwnerPrincipalId ? query.ownerPrincipalId : context.principalId;
    const mayList = owner === context.principalId || (context.roles & Role.Operator) !== 0;
    if (!mayList) return context.reject(RejectionCode.Forbidden);
    const own = this.ledger.accountsOf(owner).filter((accountId) => accountId > after);
    new encoders.AccountList().reply(context).set({
      isLast: own.length <= LISTED_ACCOUNTS_MAX,
      accounts: own.slice(0, LISTED_ACCOUNTS_MAX).map((accountId) => {
        return { accountId, suspended: this.ledger.isSuspended(accountId) };
      }),
    });
  }

  onConservation(query: Decoder<"Conservation">, context: Context): void {
    const { assets } = new encoders.ConservationReport().reply(context);
    for (const assetId of pageOfIds(this.ledger.assetIds(), query.toObject())) {
      const asset = assets.add();
      asset.assetId = assetId;
      asset.deposited = 0 - this.ledger.freeOf(EXTERNAL_ACCOUNT, assetId);
      const { free, held } = this.ledger.sumsOf(assetId);
      asset.free = free;
      asset.held = held;
    }
  }

  takeSnapshot(writer: StateWriter, version: number): void {
    this.ledger.takeSnapshot(writer, version);
    if (writer.only?.kind === "account") return; // That subject is in the ledger alone.
    for (const part of this.storedParts) part.write(writer, version);
  }

  loadSnapshot(reader: StateReader, version: number): void {
    this.ledger.loadSnapshot(reader, version);
    for (const part of this.storedParts) part.read(reader, version);
  }

  copyState(copy: ArrayCopier): OfficeCopy {
    const [limits, funding, custody] = this.handledBy;
    return {
      ledger: this.ledger.copyState(copy),
      withdrawals: limits.copyState(),
      funding: funding.copyState(copy),
      custody: custody.copyState(),
      debts: this.debts.copyState(copy),
      blocks: this.ledger.blocks.copyState(),
      isDemo: this.demo.isSet,
    };
  }

  adoptState({ ledger, withdrawals, funding, custody, debts, blocks, isDemo }: OfficeCopy): void {
    this.ledger.adoptState(ledger);
    this.handledBy[0].adoptState(withdrawals);
    this.handledBy[1].adoptState(funding);
    this.handledBy[2].adoptState(custody);
    this.debts.adoptState(debts);
    this.ledger.blocks.adoptState(blocks);
    this.demo.isSet = isDemo;
  }

  violations(): string[] {
    return [
      ...this.ledger.violations(),
      ...this.handledBy[1].violations(),
      ...this.handledBy[2].violations(),
      ...this.debts.violations(),
    ];
  }

  bounds(): readonly Bound[] {
    const { accountsCount, liveAssetsCount } = this.ledger;
    return [
      { name: "accounts", count: accountsCount - 1, max: ACCOUNT_IDS_END - 1 },
      { name: "assets", count: liveAssetsCount, max: assetsMax - 1 },
      ...this.handledBy[1].bounds(),
      this.debts.bound,
    ];
  }

  /** In the order of snapshots. */
  private get storedParts(): readonly Pick<Debts, "write" | "read">[] {
    const [limits, funding, custody] = this.handledBy;
    return [limits, funding, custody, this.debts, this.ledger.blocks, this.demo];
  }

  private hasRoomFor(accounts: number, assets: number, context: Context): boolean {
    const accountsCount = this.ledger.accountsCount + accounts;
    const assetsCount = this.ledger.liveAssetsCount + 1 + assets;
    if (context.version < MANY_ASSETS) return hasDenseRoom(accountsCount, assetsCount, context.version);
    return hasRoom(accountsCount, assetsCount);
  }
}
