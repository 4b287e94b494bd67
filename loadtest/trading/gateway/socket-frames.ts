import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { OrderKind } from "../orders/market-orders.ts";
import type { OrderFlow, TradingVenue } from "../orders/order-flow.ts";
import { type Form, type OrderTerms, orderTerms } from "../orders/place-order.ts";
import { uuidOf } from "../orders/text-ids.ts";

/** Binary subprotocol of the gateway, described in gateway/README.md. */
export const SUBPROTOCOL = "lockstep.sbe.v1";
const COMMAND_KIND = 1;
const REPLY_KIND = 129;
const ERROR_KIND = 130;
const REQUEST_HEADER_BYTES = 16;
const ANSWER_HEADER_BYTES = 24;
const REJECTED_TEMPLATE_ID = 65_535;
const REPLY_HEAD = /^\{"type":"reply","id":(\d+),/;
const REPLY_HEAD_BYTES_MAX = 40;
const TWO_TO_32 = 4_294_967_296;
/** Size of the longest command of a flow with its header. */
const ITEM_BYTES_MAX = 256;

/** Called with each answer in a frame. `refusal` is empty for a reply that is no rejection. */
export type OnAnswer = (id: number, refusal: string) => void;

/** Format of commands in WebSocket messages, and of the answers. */
export interface SocketFormat {
  readonly name: "binary" | "json";
  readonly subprotocols: readonly string[];
  /** Most commands in a message. */
  readonly commandsPerFrame: number;
  /** @param firstId id of the first command; the others follow */
  frameOf(flow: OrderFlow, firstId: number): Uint8Array | string;
  read(data: Buffer, onAnswer: OnAnswer): void;
}

export class BinaryFormat implements SocketFormat {
  readonly name = "binary";
  readonly subprotocols: readonly string[] = [SUBPROTOCOL];
  private readonly message = new MessageBuffer();

  constructor(readonly commandsPerFrame: number) {}

  frameOf(flow: OrderFlow, firstId: number): Uint8Array {
    const bytes = new Uint8Array(this.commandsPerFrame * ITEM_BYTES_MAX);
    const view = new DataView(bytes.buffer);
    let at = 0;
    for (let n = 0; n < this.commandsPerFrame; n++) {
      flow.next();
      flow.encode(this.message);
      const message = this.message.message();
      view.setUint32(at, REQUEST_HEADER_BYTES + message.byteLength, true);
      view.setUint8(at + 4, COMMAND_KIND);
      view.setUint32(at + 8, (firstId + n) >>> 0, true);
      view.setUint32(at + 12, (firstId + n) / TWO_TO_32, true);
      bytes.set(message, at + REQUEST_HEADER_BYTES);
      at = alignTo8(at + REQUEST_HEADER_BYTES + message.byteLength);
    }
    return bytes.subarray(0, at);
  }

  read(data: Buffer, onAnswer: OnAnswer): void {
    const view = new DataView(data.buffer, data.byteOffset, data.byteLength);
    let at = 0;
    while (at < view.byteLength) {
      const length = view.getUint32(at, true);
      const kind = view.getUint8(at + 4);
      const id = view.getUint32(at + 8, true) + view.getUint32(at + 12, true) * TWO_TO_32;
      const body = at + ANSWER_HEADER_BYTES;
      if (kind === REPLY_KIND) {
        const isRejected = view.getUint16(body + 2, true) === REJECTED_TEMPLATE_ID;
        onAnswer(id, isRejected ? `${view.getUint16(body + 4, true)}:${view.getUint16(body + 8, true)}` : "");
      } else if (kind === ERROR_KIND) {
        const text = data.subarray(body, at + length).toString();
        onAnswer(id, (JSON.parse(text) as { code: string }).code);
      }
      at = alignTo8(at + length);
    }
  }
}

export class JsonFormat implements SocketFormat {
  readonly name = "json";
  readonly subprotocols: readonly string[] = [];
  readonly commandsPerFrame = 1;

  constructor(
    private readonly venue: TradingVenue,
    private readonly form: Form,
  ) {}

  frameOf(flow: OrderFlow, firstId: number): string {
    flow.next();
    const { command, body } = jsonCommandOf(flow, this.venue, this.form);
    return JSON.stringify({ id: firstId, command, body });
  }

  read(data: Buffer, onAnswer: OnAnswer): void {
    // The generator does not parse the echo, so it reads no more than the id of a reply: both share the cores with a server.
    const replyId = REPLY_HEAD.exec(data.toString("latin1", 0, REPLY_HEAD_BYTES_MAX))?.[1];
    if (replyId !== undefined) return onAnswer(Number(replyId), "");
    const answer = JSON.parse(data.toString()) as JsonAnswer;
    if (answer.type === "reply") onAnswer(answer.id, "");
    else if (answer.type === "rejection") onAnswer(answer.id, answer.rejection.code);
    else if (answer.type === "error") onAnswer(answer.id, answer.error.code);
  }
}

/** Returns the present command of a flow in its JSON form. */
export function jsonCommandOf(
  flow: OrderFlow,
  venue: TradingVenue,
  form: Form,
): { command: string; body: object } {
  const accountId = venue.accountIds[flow.account];
  const { isRealistic, kind, market } = flow;
  const clientOrderId = isRealistic ? uuidOf(flow.clientOrderId) : String(flow.clientOrderId);
  if (kind === OrderKind.Cancel || kind === OrderKind.LateCancel) {
    return { command: "exchange.cancel-order", body: { accountId, clientOrderId } };
  }
  const place = { marketId: venue.marketIds[market], market };
  const terms = orderTerms(form, place, flow.priceTicks, flow.quantityLots);
  if (kind === OrderKind.Amend) {
    return { command: "exchange.amend-order", body: { accountId, clientOrderId, ...terms } };
  }
  const body = {
    accountId,
    side: flow.side === 0 ? "buy" : "sell",
    type: "limit",
    timeInForce: flow.mayRest ? "goodTillCancelled" : "immediateOrCancel",
    selfTradePrevention: "none",
    postOnly: isRealistic && flow.mayRest,
    clientOrderId,
  };
  Object.assign(body, kind === OrderKind.Stop ? stopTerms(terms) : terms);
  if (kind === OrderKind.Iceberg) {
    const { visibleLots } = flow;
    Object.assign(body, form === "integers" ? { visibleLots } : { visible: `${visibleLots}` });
  }
  return { command: "exchange.place-order", body };
}

/** Makes the terms of a stop market order, whose trigger is the given price. */
function stopTerms({ price, priceTicks, ...others }: OrderTerms): object {
  const triggerPrice = price === undefined ? { triggerPriceTicks: priceTicks } : { triggerPrice: price };
  return { ...others, type: "market", trigger: "stop", ...triggerPrice };
}

type JsonAnswer =
  | { readonly type: "reply"; readonly id: number }
  | { readonly type: "rejection"; readonly id: number; readonly rejection: { readonly code: string } }
  | { readonly type: "error"; readonly id: number; readonly error: { readonly code: string } }
  | { readonly type: "heartbeat" };

function alignTo8(length: number): number {
  return Math.ceil(length / 8) * 8;
}
