import { accountsService, type Decoder, RejectionCode } from "../accounts/accounts-messages.ts";
import { AccountsOffice } from "../accounts/accounts-service.ts";
import type { Ledger } from "../accounts/ledger.ts";
import type { Context, Service } from "../contract/context.ts";
import type { Extensions } from "../contract/services/extensions/extensions.ts";
import type { Partitions } from "./partitions.ts";

/** Creates the accounts service of a partition. */
export function partitionAccounts(ledger: Ledger, partitions: Partitions, extensions?: Extensions): Service {
  return accountsService(new PartitionAccounts(ledger, partitions, extensions));
}

/**
 * Accounts of a partition. Only the first partition creates assets and accounts. The others copy them, so
 * that ids are the same everywhere.
 */
class PartitionAccounts extends AccountsOffice {
  private readonly partitions: Partitions;

  constructor(ledger: Ledger, partitions: Partitions, extensions?: Extensions) {
    super(ledger, extensions);
    this.partitions = partitions;
  }

  override onCreateAsset(command: Decoder<"CreateAsset">, context: Context): void {
    if (this.partitions.partition > 1) return context.reject(RejectionCode.Unsupported);
    super.onCreateAsset(command, context);
  }

  /** No log knows whether another one has balances of the asset, or money on its way. */
  override onRetireAsset(_command: Decoder<"RetireAsset">, context: Context): void {
    context.reject(RejectionCode.Unsupported);
  }

  override onOpenAccount(command: Decoder<"OpenAccount">, context: Context): void {
    if (this.partitions.partition > 1) return context.reject(RejectionCode.Unsupported);
    super.onOpenAccount(command, context);
  }
}
