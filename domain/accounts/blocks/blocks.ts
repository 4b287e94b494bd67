import type { Context } from "../../contract/context.ts";
import type { Extensions } from "../../contract/services/extensions/extensions.ts";
import { type Decoder, encoders, RejectionCode } from "../accounts-messages.ts";
import type { Ledger } from "../ledger.ts";
import type { Movements } from "../movements.ts";
import { BlockChanges } from "./block-changes.ts";
import { BLOCK_KINDS_MAX } from "./block-table.ts";

/** Handles the requests about blocks. Invariant: a block ends only by its owner, for as long as that exists. Cold path. */
export class Blocks {
  private readonly changes: BlockChanges;

  constructor(
    private readonly ledger: Ledger,
    private readonly movements: Movements,
    private readonly extensions: Extensions,
  ) {
    this.changes = new BlockChanges(ledger, extensions);
  }

  onSuspendAccount({ accountId, suspended }: Decoder<"SuspendAccount">, context: Context): void {
    if (!this.ledger.hasAccount(accountId)) return context.reject(RejectionCode.UnknownAccount, accountId);
    this.changes.suspend(accountId, suspended, context);
    this.confirm(accountId, context);
  }

  onSetBlock(command: Decoder<"SetBlock">, context: Context): void {
    const { ledger, extensions } = this;
    const { actor } = extensions;
    const { accountId, isSet, reason, extension = actor?.name ?? "" } = command.toObject();
    const isCleanUp = actor === undefined && !isSet && extension !== "" && !extensions.isActive(extension);
    if (!ledger.hasAccount(accountId)) return context.reject(RejectionCode.UnknownAccount, accountId);
    if (extension !== actor?.name && !isCleanUp) return context.reject(RejectionCode.ForeignBlock);
    if (isSet && !ledger.blocks.hasRoomFor({ extension, reason })) {
      return context.reject(RejectionCode.TooManyBlockReasons, BLOCK_KINDS_MAX);
    }
    this.changes.change(accountId, { extension, reason }, isSet, context);
    this.confirm(accountId, context);
  }

  onAccountBlocks({ accountId }: Decoder<"AccountBlocks">, context: Context): void {
    if (!this.movements.mayAct(accountId, context)) return;
    const blocks = this.ledger.blocks
      .of(accountId)
      .map((block) => ({ ...block, extension: block.extension || undefined }));
    new encoders.AccountBlockList().reply(context).set({ accountId, blocks });
  }

  private confirm(accountId: number, context: Context): void {
    new encoders.AccountSuspension()
      .reply(context)
      .set({ accountId, suspended: this.ledger.isSuspended(accountId) });
  }
}
