import { AccountsBinding, type Decoder as AccountsDecoder } from "../accounts/accounts-messages.ts";
import { assetsMax } from "../accounts/accounts-limits.ts";
import { ACCOUNT_IDS_END } from "../accounts/balances/balance-key.ts";
import { AMOUNT_MAX, EXTERNAL_ACCOUNT } from "../accounts/accounts.ts";
import type { Ledger } from "../accounts/ledger.ts";
import { type Context, Role, type StateReader, type StateWriter } from "../contract/context.ts";
import type { OutcomeUnknown } from "../contract/outcome.ts";
import { denseLimits } from "./legacy/dense-register.ts";
import { idBefore, PARTITIONS_MAX } from "./partition-numbers.ts";
import type { EntityCounts, PartitionedService } from "./partitioned-service.ts";
import {
  type Decoder,
  encoders,
  type PartitionsHandlers,
  RejectionCode,
  TransferStatus,
} from "./partitions-messages.ts";
import { MANY_ASSETS } from "./partitions-versions.ts";
import { PeerPartitions } from "./peer-partitions.ts";
import { Transfers } from "./transfers.ts";

/** Most accounts on one page of the register. */
const PAGE_ACCOUNTS_MAX = 1_000;
const PAGE_ASSETS_MAX = 256;

/**
 * Makes the log one of several partitions. The service gives new entities numbers that no other partition
 * uses, copies the common accounts, and sends money to other partitions.
 */
export class Partitions implements PartitionsHandlers {
  /** Number of the partition, from 1; 0 before it is founded. */
  partition = 0;
  private partitionCount = 0;
  private readonly accounts = new AccountsBinding({ principalId: 0, roles: Role.Operator });
  private readonly peers = new PeerPartitions();
  private readonly transfers = new Transfers();

  constructor(
    private readonly ledger: Ledger,
    private readonly services: readonly PartitionedService[],
  ) {}

  onFoundPartition({ partition, partitionCount }: Decoder<"FoundPartition">, context: Context): void {
    if (partition < 1 || partition > partitionCount || partitionCount > PARTITIONS_MAX) {
      return context.reject(RejectionCode.UnknownPartition, partition);
    }
    if (this.partition === 0) {
      const isUsed = this.services.some((service) => service.isUsed());
      if (isUsed) return context.reject(RejectionCode.PartitionInUse);
      this.begin(partition);
    }
    if (this.partition !== partition) return context.reject(RejectionCode.OtherPartition, this.partition);
    this.partitionCount = Math.max(this.partitionCount, partitionCount);
    this.answer(context);
  }

  /**
   * Copies the missing assets and accounts. Existing ones stay, because several gateways may send the same
   * page.
   */
  onCopyRegister(command: Decoder<"CopyRegister">, context: Context): void {
    const { ledger } = this;
    const { firstAssetId, firstAccountId, assets, accounts } = command.toObject();
    if (firstAssetId > ledger.assetsCount) return context.reject(RejectionCode.RegisterGap, ledger.assetsCount); // prettier-ignore
    if (firstAccountId > ledger.accountsCount) return context.reject(RejectionCode.RegisterGap, ledger.accountsCount); // prettier-ignore
    // The first partition stays within these limits, so gateways never copy more.
    const assetsEnd = Math.max(ledger.assetsCount, firstAssetId + assets.length);
    const [endMax, accountsMax] =
      context.version < MANY_ASSETS ? denseLimits(assetsEnd) : [assetsMax, ACCOUNT_IDS_END];
    if (assetsEnd > endMax) return context.reject(RejectionCode.UnknownAsset, endMax);
    if (firstAccountId + accounts.length > accountsMax) return context.reject(RejectionCode.UnknownAccount, accountsMax); // prettier-ignore
    for (const asset of assets.slice(ledger.assetsCount - firstAssetId)) ledger.createAsset(asset);
    for (const { ownerPrincipalId, isSuspended } of accounts.slice(ledger.accountsCount - firstAccountId)) {
      ledger.setSuspended(ledger.openAccount(ownerPrincipalId), isSuspended);
    }
    this.answer(context);
  }

  onSendMoney(command: Decoder<"SendMoney">, context: Context): void {
    const { ledger } = this;
    const { accountId, assetId, amount, fromPartition, toPartition } = command;
    if (fromPartition !== this.partition) return context.reject(RejectionCode.OtherPartition, this.partition);
    if (toPartition < 1 || toPartition > this.partitionCount || toPartition === fromPartition) {
      return context.reject(RejectionCode.UnknownPartition, toPartition);
    }
    const refusal = ledger.authorize(accountId, context.principalId, context.roles);
    if (refusal !== 0) return context.reject(refusal, accountId);
    if (ledger.isSuspended(accountId)) return context.reject(RejectionCode.AccountSuspended, accountId);
    if (!ledger.hasAsset(assetId)) return context.reject(RejectionCode.UnknownAsset, assetId);
    if (amount === 0) return context.reject(RejectionCode.AmountOutOfRange, amount);
    const free = ledger.freeOf(accountId, assetId);
    if (free < amount) return context.reject(RejectionCode.InsufficientFunds, free);
    const transferId = idBefore(this.partition) + context.nextId();
    const status = TransferStatus.Sent;
    this.transfers.add({ transferId, accountId, assetId, amount, toPartition, status });
    new encoders.MoneySent().reply(context).set({ transferId, free: free - amount });
    this.accounts.withdraw(context, transferId).set({ accountId, assetId, amount });
  }

  /** Continues SendMoney after the withdrawal, at the log position of the same command. */
  onWithdrawOutcome(
    outcome: AccountsDecoder<"BalanceMoved"> | AccountsDecoder<"Rejected"> | OutcomeUnknown,
    transferId: number,
    context: Context,
  ): void {
    const transfer = this.transfers.get(transferId);
    const { accountId, assetId, amount, toPartition } = transfer;
    if (outcome.template !== "BalanceMoved") this.transfers.end(transfer, TransferStatus.Returned);
    else this.peers.receiveMoney(context, toPartition, { accountId, assetId, amount, transferId });
  }

  onReceiveMoneyOutcome(
    outcome: Decoder<"MoneyReceived"> | Decoder<"Rejected"> | OutcomeUnknown,
    transferId: number,
    context: Context,
  ): void {
    const transfer = this.transfers.get(transferId);
    switch (outcome.template) {
      case "MoneyReceived":
        return this.transfers.end(transfer, TransferStatus.Arrived);
      case "OutcomeUnknown":
        return this.transfers.end(transfer, TransferStatus.Unknown);
      case "Rejected": {
        const { accountId, assetId, amount } = transfer;
        this.accounts.deposit(context, transferId).set({ accountId, assetId, amount });
        this.transfers.end(transfer, TransferStatus.Returned);
      }
    }
  }

  onReceiveMoney(
    { accountId, assetId, amount, transferId }: Decoder<"ReceiveMoney">,
    context: Context,
  ): void {
    const { ledger } = this;
    if (!ledger.hasAccount(accountId)) return context.reject(RejectionCode.UnknownAccount, accountId);
    if (!ledger.hasAsset(assetId)) return context.reject(RejectionCode.UnknownAsset, assetId);
    const isTooMuch = amount - ledger.freeOf(EXTERNAL_ACCOUNT, assetId) > AMOUNT_MAX;
    if (amount === 0 || isTooMuch) return context.reject(RejectionCode.AmountOutOfRange, amount);
    new encoders.MoneyReceived().reply(context).set({ transferId });
    this.accounts.deposit(context, transferId).set({ accountId, assetId, amount });
  }

  /**
   * Ignores the outcome: the service has already checked every reason to reject the deposit.
   */
  onDepositOutcome(): void {}

  onPartition(_query: Decoder<"Partition">, context: Context): void {
    this.answer(context);
  }

  onRegister(query: Decoder<"Register">, context: Context): void {
    const { ledger } = this;
    const { firstAccountId } = query;
    const firstAssetId = Math.max(1, query.firstAssetId); // No asset has id 0.
    const { assetsCount, accountsCount } = ledger;
    const endAssetId = Math.min(assetsCount, firstAssetId + PAGE_ASSETS_MAX);
    const endAccountId = Math.min(accountsCount, firstAccountId + PAGE_ACCOUNTS_MAX);
    new encoders.RegisterPage().reply(context).set({
      firstAssetId,
      firstAccountId,
      assets: idsBetween(firstAssetId, endAssetId).map((assetId) => ledger.assetAt(assetId)),
      accounts: idsBetween(firstAccountId, endAccountId).map((accountId) => ({
        ownerPrincipalId: ledger.ownerOf(accountId),
        isSuspended: ledger.isSuspended(accountId) || !ledger.hasAccount(accountId), // A restore skips ids.
      })),
    });
  }

  onTransfers({ accountId }: Decoder<"Transfers">, context: Context): void {
    const refusal = this.ledger.authorize(accountId, context.principalId, context.roles);
    if (refusal !== 0) return context.reject(refusal, accountId);
    const { partition: fromPartition } = this;
    const transfers = this.transfers.of(accountId).slice(-1_000);
    new encoders.TransferList().reply(context).set({
      accountId,
      transfers: transfers.map(({ transferId, assetId, amount, toPartition, status }) => ({
        transferId,
        assetId,
        amount,
        fromPartition,
        toPartition,
        status,
      })),
    });
  }

  takeSnapshot(writer: StateWriter, version: number): void {
    writer.entity("partition", this.partition);
    writer.number("partitionCount", this.partitionCount);
    this.transfers.takeSnapshot(writer, version);
  }

  /** Reads the state after that of the partitioned services, whose last numbers are then known. */
  loadSnapshot(reader: StateReader, version: number): void {
    const partition = reader.entity("partition")!;
    if (partition > 0) this.begin(partition);
    this.partitionCount = reader.number("partitionCount");
    this.transfers.loadSnapshot(reader, version);
  }

  private begin(partition: number): void {
    this.partition = partition;
    this.ledger.isCopy = partition > 1;
    for (const service of this.services) service.numberAs(partition);
  }

  private answer(context: Context): void {
    const { partition, partitionCount, ledger } = this;
    const counts = this.services.map((service) => service.count());
    const total = (name: keyof EntityCounts): number =>
      counts.reduce((sum, each) => sum + (each[name] ?? 0), 0);
    new encoders.PartitionState().reply(context).set({
      partition,
      partitionCount,
      marketCount: total("marketCount"),
      showCount: total("showCount"),
      nextAssetId: ledger.assetsCount,
      nextAccountId: ledger.accountsCount,
    });
  }
}

function idsBetween(first: number, end: number): number[] {
  return Array.from({ length: Math.max(0, end - first) }, (_, at) => first + at);
}
