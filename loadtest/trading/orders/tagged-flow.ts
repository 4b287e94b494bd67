import type { Output } from "@lockstep/domain/contract/context";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { bytesAt } from "@lockstep/domain/contract/wire/codec/layout";
import { decoders, encoders } from "@lockstep/domain/exchange/exchange-messages";
import { EXTENSIONS } from "@lockstep/domain/exchange/exchange-versions";
import { OrderKind } from "./market-orders.ts";
import { OrderFlow } from "./order-flow.ts";

const TAGGED_EVERY = 100;

/** Flow in which one order in a hundred carries the custom field of the example `strategy-id`. */
export class TaggedFlow extends OrderFlow {
  private orders = 0;
  private readonly buffer = new MessageBuffer();
  private readonly decoder = new decoders.PlaceOrder();
  private readonly encoder = new encoders.PlaceOrder();

  override encode(output: Output): void {
    if (this.kind === OrderKind.Cancel || ++this.orders % TAGGED_EVERY !== 0) return super.encode(output);
    const { buffer } = this;
    super.encode(buffer);
    const plain = this.decoder.wrap(buffer.view, 0).toObject();
    this.encoder.claim(buffer, EXTENSIONS).set({ ...plain, customFields: '{"strategyId":7}' });
    const at = output.claim(buffer.length);
    bytesAt(output.view, at, buffer.length).set(bytesAt(buffer.view, 0, buffer.length));
  }
}
