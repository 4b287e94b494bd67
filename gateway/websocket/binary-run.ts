import type { RequestEntry } from "../catalog.ts";
import type { RunCommand } from "../cluster-port.ts";
import type { CommandIdentity } from "../requests/idempotency.ts";
import type { CommandRun } from "../requests/requests.ts";
import type { RequestItem } from "./binary-frame.ts";

interface BinaryCommand extends RunCommand {
  readonly entry: RequestEntry;
}

/**
 * Commands that follow each other in a binary message of a JSON connection, and differ only in their bytes and their
 * rising ids. They are admitted, sent and awaited together, which saves an eighth of the time of a node's main thread.
 * Hot path.
 */
export class BinaryRun implements CommandRun {
  readonly view: DataView;
  readonly identity: CommandIdentity | undefined;
  readonly commands: BinaryCommand[] = [];
  readonly #flags: number;
  #lastId = 0;

  constructor(first: RequestItem, entry: RequestEntry, identity: CommandIdentity | undefined) {
    this.view = first.view;
    this.identity = identity;
    this.#flags = first.flags;
    this.add(first, entry);
  }

  isContinuedBy(item: RequestItem): boolean {
    return item.flags === this.#flags && !item.hasIdempotencyKey && item.id > this.#lastId;
  }

  add({ id, payloadOffset, payloadLength }: RequestItem, entry: RequestEntry): void {
    this.commands.push({ number: id, offset: payloadOffset, length: payloadLength, entry });
    this.#lastId = id;
  }
}
