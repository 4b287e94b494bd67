// Writes the commands of a flow as SBE messages, each in the oldest version that can express it, as a gateway does.
import type { Output } from "@lockstep/domain/contract/context";
import { writeU53 } from "@lockstep/domain/contract/values/integers";
import {
  encoders,
  OrderType,
  SelfTradePrevention,
  TimeInForce,
  Trigger,
} from "@lockstep/domain/exchange/exchange-messages";
import { OrderKind } from "./market-orders.ts";
import { MessagePattern } from "./message-pattern.ts";
import type { OrderFlow } from "./order-flow.ts";
import { numberOfText, writeUuid } from "./text-ids.ts";

export const PLAIN_ORDER_VERSION = 1;
export const NAMED_ORDER_VERSION = 2;

export function encodeCommand(flow: OrderFlow, output: Output): void {
  const { isRealistic, kind, venue } = flow;
  const pattern = flow.isNewOrder ? placementOf(flow) : kind === OrderKind.Amend ? amendOrder : cancelOrder;
  const at = pattern.claim(output);
  const { view } = output;
  view.setUint32(at + pattern.offsets.accountId, venue.accountIds[flow.account], true);
  const clientOrderId = isRealistic ? numberOfText(flow.clientOrderId) : flow.clientOrderId;
  writeU53(view, at + pattern.offsets.clientOrderId, clientOrderId);
  if (flow.isNewOrder) return writePlacement(flow, view, at);
  if (kind !== OrderKind.Amend) return;
  view.setUint32(at + amendOrder.offsets.priceTicks, flow.priceTicks, true);
  view.setUint32(at + amendOrder.offsets.quantityLots, flow.quantityLots, true);
}

function placementOf({ isRealistic, kind }: OrderFlow): typeof plainOrder {
  if (!isRealistic) return plainOrder;
  return kind === OrderKind.Stop ? stopOrder : namedOrder;
}

function writePlacement(flow: OrderFlow, view: DataView, at: number): void {
  const { offsets } = plainOrder; // Later versions only add fields.
  const { kind } = flow;
  const timeInForce = flow.mayRest ? TimeInForce.GoodTillCancelled : TimeInForce.ImmediateOrCancel;
  const price = kind === OrderKind.Stop ? offsets.triggerPriceTicks : offsets.priceTicks;
  view.setUint32(at + offsets.marketId, flow.venue.marketIds[flow.market], true);
  view.setUint8(at + offsets.side, flow.side);
  view.setUint8(at + offsets.timeInForce, timeInForce);
  view.setUint32(at + price, flow.priceTicks, true);
  view.setUint32(at + offsets.quantityLots, flow.quantityLots, true);
  if (!flow.isRealistic) return;
  view.setUint8(at + offsets.postOnly, Number(flow.mayRest));
  if (kind === OrderKind.Iceberg) view.setUint32(at + offsets.visibleLots, flow.visibleLots, true);
  writeUuid(view, at + offsets.clientOrderName, flow.clientOrderId);
}

// prettier-ignore
const PLACEMENT_FIELDS = [
  "accountId", "clientOrderId", "marketId", "side", "timeInForce", "postOnly", "priceTicks", "quantityLots",
  "triggerPriceTicks", "visibleLots", "clientOrderName",
] as const;

function placement(version: number, isStop = false): MessagePattern<(typeof PLACEMENT_FIELDS)[number]> {
  return new MessagePattern("PlaceOrder", PLACEMENT_FIELDS, (output) => {
    const place = new encoders.PlaceOrder().claim(output, version);
    place.type = isStop ? OrderType.Market : OrderType.Limit;
    place.selfTradePrevention = SelfTradePrevention.None; // A lap holds for any accounts.
    if (isStop) place.trigger = Trigger.Stop;
  });
}

const plainOrder = placement(PLAIN_ORDER_VERSION);
const namedOrder = placement(NAMED_ORDER_VERSION);
const stopOrder = placement(NAMED_ORDER_VERSION, true);
const cancelOrder = new MessagePattern(
  "CancelOrder",
  ["accountId", "clientOrderId"],
  (output) => void new encoders.CancelOrder().claim(output, PLAIN_ORDER_VERSION),
);
const amendOrder = new MessagePattern(
  "AmendOrder",
  ["accountId", "clientOrderId", "priceTicks", "quantityLots"],
  (output) => void new encoders.AmendOrder().claim(output, PLAIN_ORDER_VERSION),
);
