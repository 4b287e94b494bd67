import type { Principal } from "../access/authenticator.ts";
import type { RequestEntry } from "../catalog.ts";
import type { Outcome } from "../cluster-port.ts";
import type { AnswerHandler } from "../requests/pending-answers.ts";

/** What the commands of one binary message share. */
export interface CommandFrame {
  readonly buffer: ArrayBufferLike;
  readonly byteOffset: number;
  readonly principal: Principal;
  readonly onAnswer: (command: BinaryCommand, outcome: Outcome, bytes: Uint8Array, position: number) => void;
}

/**
 * A binary command of a JSON connection that waits for its answer. Thousands wait at a time and outlive a garbage
 * collection, so each is one small object, without a closure or a view of its bytes. Hot path.
 */
export class BinaryCommand implements AnswerHandler {
  constructor(
    readonly frame: CommandFrame,
    readonly id: number,
    readonly entry: RequestEntry,
    private readonly offset: number,
    private readonly length: number,
    readonly hasIdentity: boolean,
  ) {}

  get bytes(): Uint8Array {
    return new Uint8Array(this.frame.buffer, this.frame.byteOffset + this.offset, this.length);
  }

  onAnswer(outcome: Outcome, bytes: Uint8Array, position: number): void {
    this.frame.onAnswer(this, outcome, bytes, position);
  }
}
