import type { Context, StateReader, StateWriter } from "lockstep/contract";
import { type Decoder, encoders, type PointsHandlers } from "./points-messages.ts";

/** Gives a point for every euro. */
export class Points implements PointsHandlers {
  private readonly points = new Map<number, number>();

  onBuy({ customerId, amountCents }: Decoder<"Buy">, context: Context): void {
    const points = (this.points.get(customerId) ?? 0) + Math.floor(amountCents / 100);
    this.points.set(customerId, points);
    new encoders.Bought().reply(context).set({ points });
    new encoders.PointsChanged().publish(context).set({ customerId, points });
  }

  onCustomer({ customerId }: Decoder<"Customer">, context: Context): void {
    new encoders.CustomerState().reply(context).set({ points: this.points.get(customerId) ?? 0 });
  }

  takeSnapshot(writer: StateWriter): void {
    for (const customerId of [...this.points.keys()].sort((a, b) => a - b)) {
      writer.entity("customer", customerId);
      writer.number("points", this.points.get(customerId)!);
    }
  }

  loadSnapshot(reader: StateReader): void {
    for (let id = reader.entity("customer"); id !== undefined; id = reader.entity("customer")) {
      this.points.set(id, reader.number("points"));
    }
  }
}
