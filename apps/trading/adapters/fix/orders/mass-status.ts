import type { Markets } from "@lockstep/trading/client";
import type { Field } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import { BusinessRejectReason, ExecType, MsgType } from "../dictionary/values.ts";
import type { Request } from "../session/answers.ts";
import { businessReject } from "../session/business-reject.ts";
import type { AccountSession } from "./account-session.ts";
import { checkAccount, refusalFields } from "./order-requests.ts";
import { OrderRefusal, UNKNOWN_ORDER, UNSUPPORTED } from "./order-terms.ts";
import { refusalOf, UNKNOWN_SYMBOL } from "./refusals.ts";
import { termOf } from "./reported-order.ts";

/** Values of MassStatusReqType, and of Side. */
const FOR_SECURITY = "1";
const FOR_ALL = "7";
const UNDISCLOSED = "7";

/** Answers an OrderMassStatusRequest with the state of each open order, or with one report that there is none. */
export async function tellAllStates(
  account: AccountSession,
  request: Request,
  markets: Markets,
): Promise<void> {
  const { accountId, nowMs, outbox, reports } = account;
  const { message } = request;
  const [type, symbol, side] = [Tag.MassStatusReqType, Tag.Symbol, Tag.Side].map((tag) => message.get(tag));
  const requestId = message.get(Tag.MassStatusReqID)!;
  let marketId: number | undefined;
  try {
    checkAccount(message, accountId);
    if (type === FOR_SECURITY && symbol !== undefined) marketId = markets.market(symbol).marketId;
    else if (type !== FOR_ALL) {
      throw new OrderRefusal(UNSUPPORTED, "MassStatusReqType takes 7, or 1 with a Symbol");
    }
  } catch (error) {
    const { reason, text } = refusalOf(error);
    const why = reason === UNKNOWN_SYMBOL ? BusinessRejectReason.UnknownSecurity : BusinessRejectReason.Other;
    return request.answer(() =>
      outbox.send(MsgType.BusinessMessageReject, businessReject(message, why, text, requestId), {}),
    );
  }
  await request.turn();
  await reports.caughtUp();
  request.answer(() => {
    const orders = reports
      .openOrders()
      .filter(({ market }) => (marketId ?? market.marketId) === market.marketId)
      .filter((order) => side === undefined || termOf(order, Tag.Side) === side);
    const counted = (isLast: boolean): Field[] => [
      [Tag.MassStatusReqID, requestId],
      [Tag.TotNumReports, String(orders.length)],
      [Tag.LastRptRequested, isLast ? "Y" : "N"],
    ];
    for (const order of orders) reports.tellState(order, counted(order === orders.at(-1)));
    if (orders.length > 0) return;
    const none = new Map([
      [Tag.Symbol, symbol ?? "[N/A]"],
      [Tag.Side, side ?? UNDISCLOSED],
    ]);
    const report = { id: "0", type: ExecType.OrderStatus, timeMs: nowMs() };
    const fields = refusalFields(none, { reason: UNKNOWN_ORDER, text: "there are no open orders" }, report);
    outbox.send(MsgType.ExecutionReport, [...fields, ...counted(true)], {});
  });
}
