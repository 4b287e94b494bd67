import { CancelReason } from "../exchange-messages.ts";
import type { Bracket } from "../orders/brackets.ts";
import type { Order } from "../orders/order.ts";
import { OrderMap, OrderSet } from "../orders/order-collections.ts";
import type { OrderPool } from "../orders/order-pool.ts";

/** Reasons that end one of two bracket legs and leave the other one open. */
const FAILURES: readonly (CancelReason | undefined)[] = [
  CancelReason.Refused,
  CancelReason.SelfTrade,
  CancelReason.MatchLimit,
  CancelReason.NoLiquidity,
  CancelReason.ImmediateOrCancel,
  CancelReason.FillOrKill,
];

/**
 * OCO pairs, OTO children and brackets of one market. The book must not change under an order that is matching, so this class
 * only queues the consequences of trades and closings. `TriggeredOrders` carries them out before the command ends.
 */
export class LinkedOrders {
  readonly toCancel: Order[] = [];
  /** Orders that no longer wait for their parent. */
  readonly toRelease: Order[] = [];
  /** Bracket legs, with the change of the lots that they protect; 0 for a leg whose partner has ended. */
  readonly toResize: OrderMap<number> = new OrderMap();
  /** Brackets that have a quantity to protect again, and no leg. */
  readonly toProtect: Set<Bracket> = new Set();
  /** Orders that wait for their parent to be filled. */
  readonly pending: OrderSet = new OrderSet();
  private readonly childrenByParent = new OrderMap<OrderSet>();

  constructor(private readonly pool: OrderPool) {}

  get hasWork(): boolean {
    return this.toCancel.length + this.toRelease.length + this.toResize.size + this.toProtect.size > 0;
  }

  addChild(child: Order, parent: Order): void {
    this.pending.add(child);
    this.childrenByParent.set(parent, (this.childrenByParent.get(parent) ?? new OrderSet()).add(child));
  }

  removeChild(child: Order, parent: Order): void {
    this.pending.delete(child);
    const children = this.childrenByParent.get(parent)!;
    children.delete(child);
    if (children.size === 0) this.childrenByParent.delete(parent);
  }

  /** Handles a trade of an order: its OCO partner ends, and its bracket legs grow. */
  onTraded(order: Order, lots: number): void {
    if (order.bracketRole !== 0) this.onExecuted(order.id, lots);
    if (!order.isBracketLeg) this.cancelPartner(order);
  }

  /**
   * Counts executed lots of an order that may belong to a bracket, and may be closed.
   * @param lots negative for a busted trade
   */
  onExecuted(orderId: number, lots: number): void {
    const bracket = this.pool.brackets.of(orderId);
    if (bracket === undefined) return;
    const before = positionOf(bracket);
    if (orderId === bracket.orderIds[0]) bracket.bought += lots;
    else bracket.sold += lots;
    const position = positionOf(bracket);
    const legs = this.legsOf(bracket);
    for (const leg of legs) {
      // The leg that sells has already lost these lots.
      if (lots < 0 || leg.id !== orderId) this.resize(leg, position - before);
    }
    if (legs.length === 0 && position > 0) this.toProtect.add(bracket);
  }

  /**
   * Handles the end of an order. Its children are released if it was filled, and cancelled if not.
   * @param bought its executed lots, if children on the other side are released for a part, too; else 0
   * @param release ends a child's wait, as `OrderLifecycle.release` does
   */
  onClosed(
    order: Order,
    isFilled: boolean,
    bought: number,
    release: (child: Order, lotsMax: number) => void,
  ): void {
    if (order.isBracketLeg) this.onLegClosed(order, isFilled);
    else this.cancelPartner(order);
    if (!order.isParent) return;
    for (const child of this.childrenByParent.get(order) ?? []) {
      const closesPosition = bought > 0 && child.side !== order.side;
      if (child.isBracketLeg) {
        if ((this.toResize.get(child) ?? 0) === 0) this.toCancel.push(child); // Otherwise resizing releases it.
      } else if (closesPosition && bought < order.firstQuantity) release(child, bought);
      else if (closesPosition || isFilled) release(child, child.quantity);
      else this.toCancel.push(child);
    }
  }

  /** Lists the open legs of a bracket. */
  legsOf({ orderIds }: Bracket): Order[] {
    return orderIds
      .slice(1)
      .slice(-2)
      .flatMap((orderId) => this.pool.byId(orderId) ?? []);
  }

  cancelPartner(order: Order): void {
    const partner = unpair(order);
    if (partner !== undefined) this.toCancel.push(partner);
  }

  /** Cancels the entry of a bracket when a leg ends the position, so that the entry buys no more. */
  cancelEntry({ bracket }: Order): void {
    if (bracket === undefined || bracket.bought <= 0) return;
    const entry = this.pool.byId(bracket.orderIds[0]);
    if (entry !== undefined) this.toCancel.push(entry);
  }

  /** Detaches a leg that has nothing left to protect, or that cannot. The other one goes on alone; without one, the entry ends. */
  detachLeg(leg: Order): void {
    const partner = unpair(leg);
    if (partner === undefined) this.cancelEntry(leg);
    else this.resize(partner, 0);
  }

  resize(leg: Order, change: number): void {
    this.toResize.set(leg, (this.toResize.get(leg) ?? 0) + change);
  }

  /** If the client has ended a leg, the other one ends, too. */
  private onLegClosed(leg: Order, isFilled: boolean): void {
    const { bracket, cancelReason } = leg;
    if (bracket !== undefined && leg.price > 0) bracket.takeProfitPriceTicks = leg.price;
    const hasFailed = FAILURES.includes(cancelReason);
    if (isFilled || (hasFailed && leg.partner !== undefined)) return this.detachLeg(leg);
    this.cancelPartner(leg);
    if (bracket !== undefined && !hasFailed && cancelReason !== CancelReason.Linked) {
      this.pool.brackets.end(bracket);
    }
  }
}

/** Dissolves an OCO pair. @returns the other order */
function unpair(order: Order): Order | undefined {
  const { partner } = order;
  if (partner === undefined) return undefined;
  order.partner = undefined;
  partner.partner = undefined;
  return partner;
}

/** Returns the lots that need protection. */
function positionOf({ bought, sold }: Bracket): number {
  return Math.max(0, bought - sold);
}
