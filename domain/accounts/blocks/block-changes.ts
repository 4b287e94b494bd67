import type { Context } from "../../contract/context.ts";
import type { Extensions } from "../../contract/services/extensions/extensions.ts";
import type { Hook } from "../../contract/services/extensions/hook.ts";
import { accountsContract } from "../accounts-contract.ts";
import type { ChangedBlock } from "../accounts-hooks.ts";
import { OWNED_BLOCKS } from "../accounts-versions.ts";
import type { Accounts } from "../accounts.ts";
import { type Block, OPERATORS_BLOCK, UNOWNED_BLOCK } from "./block-table.ts";

/** Sets and lifts blocks for the commands of any service, and tells the extensions. */
export class BlockChanges {
  private readonly afterBlock: Hook<ChangedBlock>;

  constructor(
    private readonly accounts: Accounts,
    private readonly extensions: Extensions,
  ) {
    this.afterBlock = extensions.hook("afterBlock");
  }

  /** Sets or lifts the sender's own block. Anybody may have set an unowned one, so anybody lifts it. */
  suspend(accountId: number, isSet: boolean, context: Context): void {
    this.change(accountId, this.blockOfSender(context), isSet, context);
    if (!isSet) this.change(accountId, UNOWNED_BLOCK, false, context);
  }

  change(accountId: number, block: Block, isSet: boolean, context: Context): void {
    const { accounts, afterBlock } = this;
    if (accounts.blocks === undefined) return accounts.setSuspended(accountId, isSet);
    const wasSuspended = accounts.isSuspended(accountId);
    if (!accounts.blocks.set(accountId, block, isSet) || !afterBlock.isUsed) return;
    afterBlock.tell({ accountId, ...block, isSet, wasSuspended, changedBy: context.principalId }, context);
  }

  private blockOfSender(context: Context): Block {
    const { actor } = this.extensions;
    // @before accounts 6
    const version = context.versionOf?.(accountsContract.schemaId) ?? context.version;
    if (version < OWNED_BLOCKS) return UNOWNED_BLOCK;
    if (actor?.isLegacy === true) return UNOWNED_BLOCK;
    return actor === undefined ? OPERATORS_BLOCK : { extension: actor.name, reason: "" };
  }
}
