import { type ChannelEvent, type exchange, type Market } from "@lockstep/trading/client";
import { evolve, type OrderEvent as LifeEvent } from "@lockstep/domain/exchange/order-life";
import type { Field } from "../codec/message.ts";
import type { MessageWriter } from "../codec/message-writer.ts";
import { type PrivateTags, Tag } from "../dictionary/fields.ts";
import { ExecType } from "../dictionary/values.ts";
import { type Changes, type KnownTerms, termFields } from "./order-terms.ts";
import {
  replacedDown,
  type ReportedOrder,
  reportedOrder,
  withFills,
  withStatus,
  writeOrder,
} from "./reported-order.ts";

export type OrderEvent = ChannelEvent<exchange.Api["channels"]["exchange.orders"]["events"]>;

/** Request of a client that cancels or replaces an order. */
export interface ChangeRequest {
  /** ClOrdID of the request. */
  readonly clientId: string;
  /** Id that the client gave the order before. */
  readonly originalId: string;
  /** New terms; undefined for a cancellation. */
  readonly changes: Changes | undefined;
}

/** Effect of an event on an order, as an ExecutionReport has it. */
export interface EventReport {
  readonly order: ReportedOrder;
  /** Value of ExecType. */
  readonly type: string;
  readonly fields: readonly Field[];
  /** Trade that the report has beside its fields. */
  readonly fill?: exchange.OrderFilled;
  /** Request that the report answers. */
  readonly request?: ChangeRequest | undefined;
  /** ExecID, if that is not the event's place. */
  readonly id?: string;
  /** Time of the event in the log, if the event has it. */
  readonly timeUs?: number;
}

/** Body of an ExecutionReport. Its TransactTime is that of the event, if that has one, or else the SendingTime. */
export class ReportBody {
  readonly #report: EventReport;
  readonly #accountId: number;
  readonly #id: string;
  readonly #hasPrivateTags: PrivateTags;

  /** @param id ExecID, unless the report has one of its own */
  constructor(report: EventReport, accountId: number, id: string, hasPrivateTags: PrivateTags) {
    this.#report = report;
    this.#accountId = accountId;
    this.#id = report.id ?? id;
    this.#hasPrivateTags = hasPrivateTags;
  }

  writeTo(writer: MessageWriter, sendingMs: number): void {
    const { order, type, fields, fill, request, timeUs } = this.#report;
    writeOrder(writer, order, request?.clientId ?? order.clientId, this.#hasPrivateTags);
    writer.integer(Tag.Account, this.#accountId).field(Tag.ExecID, this.#id).field(Tag.ExecType, type);
    writer.time(Tag.TransactTime, timeUs ? timeUs / 1_000 : sendingMs);
    if (request !== undefined) writer.field(Tag.OrigClOrdID, request.originalId);
    if (fill !== undefined) writeFill(writer, fill, order.market);
    if (fields.length > 0) writer.fields(fields);
  }
}

const NO_FIELDS: readonly Field[] = [];

/** Describes a new order. @param timeInForce as the client has sent it: the exchange has fewer kinds */
export function acceptedOrder(
  known: Parameters<typeof reportedOrder>[0],
  market: Market,
  clientId: string | undefined,
  timeInForce: string | undefined,
  listId?: string,
): EventReport {
  const order = reportedOrder(known, market, clientId, listId, timeInForce);
  return { order, type: ExecType.New, fields: NO_FIELDS };
}

/**
 * Describes the effect of an event on an order that was reported before.
 *
 * @param request the client's request, if the event may follow from one
 * @param conditions new conditions of an order that waits
 * @returns undefined if the event needs no report
 */
export function reportOf(
  event: OrderEvent,
  before: ReportedOrder,
  request?: ChangeRequest,
  conditions?: exchange.OrderWaits,
): EventReport | undefined {
  switch (event.event) {
    case "order-filled": {
      const { body } = event;
      const order = withFills(before, body.quantityLots, body.quoteAmount, body.remainingLots);
      return {
        order,
        type: ExecType.Trade,
        fields: NO_FIELDS,
        fill: body,
        id: fillId(body),
        timeUs: body.timeUs,
      };
    }
    case "order-cancelled":
      if (event.body.reason === "amended") {
        return amendment(
          { ...replacedDown(before), clientId: request?.clientId ?? before.clientId },
          request,
        );
      }
      return {
        order: withStatus(before, "cancelled"),
        type: ExecType.Canceled,
        request,
        fields: request ? NO_FIELDS : [[Tag.Text, event.body.reason]],
      };
    case "order-expired":
      return { order: evolved(before, event), type: ExecType.Expired, fields: [] };
    case "order-amended": {
      // The cancellation that follows, or the self-trade prevention before, has the report of this change.
      const { reason, remainingLots } = event.body;
      if (reason === "amended" || (reason === "selfTrade" && remainingLots === before.remainingLots)) {
        return undefined;
      }
      const after = evolved(before, event);
      const expiresAtUs = request?.changes?.expiresAtUs;
      const changes = { ...conditions, ...(expiresAtUs && { expiresAtUs }) };
      const order = {
        ...after,
        quantityLots: before.executedLots + after.remainingLots,
        clientId: request?.clientId ?? before.clientId,
        priceTicks: event.body.priceTicks || before.priceTicks,
        terms: changedTerms(before, changes),
      };
      return amendment(order, request);
    }
    case "order-waits": {
      const order = {
        ...before,
        status: evolved(before, event).status,
        terms: changedTerms(before, event.body),
      };
      return { order, type: ExecType.Restated, fields: restated("waiting") };
    }
    case "order-triggered": {
      // A market order stays one, although an auction gives it a price.
      const order = { ...before, status: evolved(before, event).status };
      return { order, type: ExecType.Restated, fields: restated("triggered") };
    }
    default:
      return undefined;
  }
}

/** False for other events, and for an amendment by which a rule has lowered the quantity: no request or conditions belong to it. */
export const changesTerms = (event: OrderEvent): boolean =>
  event.event === "order-amended" && event.body.reason === undefined;

const evolved = (before: ReportedOrder, event: OrderEvent): ReportedOrder =>
  evolve(before, event as LifeEvent)!;

/** ExecType Replaced answers a request of this session, and needs its OrigClOrdID. */
function amendment(order: ReportedOrder, request: ChangeRequest | undefined): EventReport {
  if (request === undefined) return { order, type: ExecType.Restated, fields: restated("amended") };
  return { order, type: ExecType.Replaced, request, fields: [] };
}

/** Describes the smaller quantity of an order that met another one of its account. */
export function reducedOrder(before: ReportedOrder, remainingLots: number): EventReport | undefined {
  const lots = before.remainingLots - remainingLots;
  if (lots <= 0 || remainingLots === 0) return undefined; // The event of the cancellation follows.
  const order = { ...before, remainingLots, quantityLots: before.quantityLots - lots };
  return { order, type: ExecType.Restated, fields: restated("self-trade prevented") };
}

/** Describes a trade that an operator took back. */
export function bustedTrade(before: ReportedOrder, body: exchange.FillBusted): EventReport {
  const order = {
    ...withFills(before, -body.quantityLots, -body.quoteAmount, before.remainingLots),
    bustedLots: (before.bustedLots ?? 0) + body.quantityLots,
  };
  return {
    order,
    type: ExecType.TradeCancel,
    timeUs: body.timeUs,
    fields: [
      [Tag.ExecRefID, fillId(body)],
      [Tag.SecondaryExecID, body.tradeId],
      [Tag.LastQty, before.market.quantity(body.quantityLots)],
      [Tag.LastPx, before.market.price(body.priceTicks)],
    ],
  };
}

/** Makes the ExecID of a fill from the trade, so that the report of a busted trade can name it. */
const fillId = ({ marketId, tradeId, side }: exchange.OrderFilled | exchange.FillBusted): string =>
  `T${marketId}.${tradeId}.${side === "buy" ? 1 : 2}`;

const CHANGEABLE: ReadonlySet<number> = new Set([
  Tag.StopPx,
  Tag.PegOffsetValue,
  Tag.TrailsFromPx,
  Tag.TriggerPriceType,
  Tag.ExpireTime,
]);

function changedTerms({ terms, market, priceTicks }: ReportedOrder, changes: KnownTerms): readonly Field[] {
  const all = new Map(terms);
  const type = priceTicks === 0 ? "market" : "limit";
  for (const [tag, value] of termFields({ ...changes, type }, market)) {
    if (CHANGEABLE.has(tag) || (tag === Tag.OrdType && changes.trigger !== undefined)) all.set(tag, value);
  }
  return [...all];
}

function writeFill(writer: MessageWriter, fill: exchange.OrderFilled, market: Market): void {
  writer
    .field(Tag.SecondaryExecID, fill.tradeId)
    .multiple(Tag.LastQty, market.quantityGrid, fill.quantityLots)
    .multiple(Tag.LastPx, market.priceGrid, fill.priceTicks)
    .field(Tag.LastLiquidityInd, fill.liquidity === "maker" ? "1" : "2")
    .decimal(Tag.Commission, fill.feeAmount, market.quote.decimals)
    .field(Tag.CommType, "3")
    .field(Tag.CommCurrency, market.quote.code);
}

export const restated = (text: string): Field[] => [
  [Tag.ExecRestatementReason, "99"],
  [Tag.Text, text],
];
