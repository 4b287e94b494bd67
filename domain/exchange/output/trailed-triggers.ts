import type { Context } from "../../contract/context.ts";
import { type Decoder, encoders } from "../exchange-messages.ts";
import { WHOLE_TERMS } from "../exchange-versions.ts";
import type { Market } from "../markets/market.ts";
import { shownTriggerOf } from "../orders/requested-terms.ts";
import type { Trading } from "../trading/trading.ts";

const INTERVAL_US = 250_000;

/**
 * Publishes the triggers that trail. A single trade can move a thousand of them, and so can the next, so their events wait for
 * the next multiple of an interval.
 */
export class TrailedTriggers {
  private readonly trailsShow = new encoders.TrailsShow();

  constructor(private readonly trading: Trading) {}

  /** Call it after each command that may have moved a trigger of the market. */
  note(market: Market, context: Context): void {
    const { now, version } = context;
    if (version >= WHOLE_TERMS) {
      this.trailsShow.schedule(context, now - (now % INTERVAL_US) + INTERVAL_US, market.id);
    }
  }

  /** Call it when `WHOLE_TERMS` is activated: until then, triggers have moved without an event. */
  noteAll(context: Context): void {
    for (const market of this.trading.markets.all()) {
      if ((market.triggers?.trailingOrders().length ?? 0) > 0) this.note(market, context);
    }
  }

  onTrailsShow(timer: Decoder<"TrailsShow">, context: Context): void {
    const { events, markets } = this.trading;
    for (const order of markets.find(timer.key)?.triggers?.trailingOrders() ?? []) {
      if (shownTriggerOf(order) !== order.publishedTriggerTicks) events.trailed(order, context);
    }
  }
}
