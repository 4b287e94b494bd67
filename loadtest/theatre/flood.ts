import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { type AnswerListener, type Caller, Outcome } from "@lockstep/domain/contract/cluster-port";
import { pause } from "@lockstep/test-kit/until";

const UNDER_WAY_MAX = 20_000;
const TIMEOUT_MS = 60_000;
const REJECTED_TEMPLATE_ID = 65_535;

/** Sends the many commands that set a load up, in order and as fast as the cluster takes them. */
export class Flood implements AnswerListener {
  private readonly message = new MessageBuffer();
  private answered = 0;
  private fault: string | undefined;

  constructor(private readonly client: ClusterClient) {}

  /**
   * @param write encodes the nth command, from 0, and returns its caller
   * @throws Error when a command is refused: the measurement would not be of the intended load
   */
  async send(count: number, write: (nth: number, message: MessageBuffer) => Caller): Promise<void> {
    this.answered = 0;
    for (let nth = 0; nth < count; nth++) {
      while (nth - this.answered >= UNDER_WAY_MAX) await this.wait();
      const caller = write(nth, this.message);
      this.client.submit(caller, this.message.message(), { timeoutMs: TIMEOUT_MS }, this, nth);
    }
    while (this.answered < count) await this.wait();
  }

  onAnswer(nth: number, outcome: Outcome, bytes: Uint8Array): void {
    this.answered++;
    const isReply = outcome === Outcome.Replied;
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    if (isReply && view.getUint16(2, true) !== REJECTED_TEMPLATE_ID) return;
    const reason = isReply ? `rejected with ${view.getUint16(8, true)}` : new TextDecoder().decode(bytes);
    this.fault ??= `command ${nth} of the preparation: ${reason}`;
  }

  private async wait(): Promise<void> {
    await pause(0.001);
    if (this.fault !== undefined) throw new Error(this.fault);
  }
}
