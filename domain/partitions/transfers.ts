import type { StateReader, StateWriter } from "../contract/context.ts";
import { key, number, oneOf, StoredEntity, type StoredIn } from "../contract/services/state/stored-entity.ts";
import { TransferStatus } from "./partitions-messages.ts";

/** Most finished transfers that the service remembers and lists. */
const ENDED_MAX = 1_000;

const transfers = new StoredEntity("transfer", {
  transferId: key,
  accountId: number,
  assetId: number,
  amount: number,
  toPartition: number,
  status: oneOf<TransferStatus>(),
});
export type Transfer = StoredIn<typeof transfers>;

/** Transfers of money to other partitions, by id. */
export class Transfers {
  private readonly all = new Map<number, Transfer>();
  private endedCount = 0;

  add(transfer: Transfer): void {
    this.all.set(transfer.transferId, transfer);
    if (isOver(transfer)) this.endedCount++;
  }

  /** @param transferId id of a pending transfer */
  get(transferId: number): Transfer {
    return this.all.get(transferId)!;
  }

  end(transfer: Transfer, status: TransferStatus): void {
    transfer.status = status;
    if (isOver(transfer) && ++this.endedCount > ENDED_MAX) this.forgetOne();
  }

  of(accountId: number): Transfer[] {
    return [...this.all.values()].filter((transfer) => transfer.accountId === accountId);
  }

  takeSnapshot(writer: StateWriter, version: number): void {
    transfers.write(writer, version, this.all.values());
  }

  loadSnapshot(reader: StateReader, version: number): void {
    for (const transfer of transfers.read(reader, version)) this.add(transfer);
  }

  /** Forgets the oldest finished transfer. */
  private forgetOne(): void {
    for (const transfer of this.all.values()) {
      if (!isOver(transfer)) continue;
      this.all.delete(transfer.transferId);
      this.endedCount--;
      return;
    }
  }
}

/**
 * True if the transfer has finished. A transfer with an unknown outcome stays until an operator has checked
 * it.
 */
function isOver({ status }: Transfer): boolean {
  return status === TransferStatus.Arrived || status === TransferStatus.Returned;
}
