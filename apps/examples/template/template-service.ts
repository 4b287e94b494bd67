import type { Context, StateReader, StateWriter } from "lockstep/contract";
import { type Decoder, encoders, RejectionCode, type TemplateHandlers } from "./template-messages.ts";
import { Sum } from "./template-model.ts";

/** Has a handler for each command and query. A handler refuses before it changes anything, and replies once. */
export class Template implements TemplateHandlers {
  private readonly sum = new Sum();

  onAdd({ amount }: Decoder<"Add">, context: Context): void {
    const { sum } = this;
    if (amount === 0) return context.reject(RejectionCode.NothingToAdd);
    if (!sum.canAdd(amount)) return context.reject(RejectionCode.TooMuch, sum.total);
    sum.add(amount);
    new encoders.Added().reply(context).set({ total: sum.total });
    new encoders.TotalChanged().publish(context).set({ total: sum.total, amount });
  }

  onTotal(_query: Decoder<"Total">, context: Context): void {
    new encoders.TotalState().reply(context).set({ total: this.sum.total });
  }

  /** Writes the whole state, in an order that does not depend on its history. */
  takeSnapshot(writer: StateWriter): void {
    writer.entity("sum", 0);
    writer.number("total", this.sum.total);
  }

  loadSnapshot(reader: StateReader): void {
    reader.entity("sum");
    this.sum.total = reader.number("total");
  }
}
