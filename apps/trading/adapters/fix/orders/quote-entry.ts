import type { Market, Markets } from "@lockstep/trading/client";
import { exchangeRejections } from "@lockstep/domain/exchange/messages/exchange-rejections";
import { accountsRejections } from "@lockstep/domain/accounts/accounts-rejections";
import { writeTime } from "../codec/fix-time.ts";
import type { Field, FixMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import { MsgType } from "../dictionary/values.ts";
import type { Request } from "../session/answers.ts";
import { checkAccount, checkSupported } from "./order-requests.ts";
import {
  checkCurrencies,
  OrderRefusal,
  readCustomFields,
  readLots,
  readTicks,
  UNSUPPORTED,
} from "./order-terms.ts";
import { refusalOf } from "./refusals.ts";
import type { AccountSession } from "./account-session.ts";

const REJECTIONS: ReadonlyMap<number, string> = new Map(
  Object.entries({ ...accountsRejections, ...exchangeRejections }).map(([name, { code }]) => [
    code,
    name.replaceAll(/\B[A-Z]/g, "_$&").toUpperCase(),
  ]),
);

/** Carries out a Quote: a bid and an offer in place of the account's last ones. Each side gets the reports of an order. */
export async function placeQuote(account: AccountSession, request: Request, markets: Markets): Promise<void> {
  const { client, accountId, nowMs, outbox, identities } = account;
  const { message } = request;
  const faults: string[] = [];
  let market: Market | undefined;
  try {
    identities.checkAge(message);
    checkAccount(message, accountId);
    checkSupported(message);
    market = markets.market(message.get(Tag.Symbol)!);
    checkCurrencies(message, market);
    const [bidPriceTicks, bidQuantityLots] = readQuoted(message, "Bid", market);
    const [offerPriceTicks, offerQuantityLots] = readQuoted(message, "Offer", market);
    const customFields = readCustomFields(message);
    const { bidRejection, offerRejection } = await client.command(
      "exchange.place-quote",
      {
        accountId,
        marketId: market.marketId,
        bidPriceTicks,
        bidQuantityLots,
        offerPriceTicks,
        offerQuantityLots,
        ...(customFields && { customFields }),
      },
      identities.of(message),
    );
    if (bidRejection !== 0) faults.push(`bid: ${REJECTIONS.get(bidRejection) ?? bidRejection}`);
    if (offerRejection !== 0) faults.push(`offer: ${REJECTIONS.get(offerRejection) ?? offerRejection}`);
  } catch (error) {
    faults.push(refusalOf(error).text);
  }
  const fields: Field[] = [
    [Tag.QuoteID, message.get(Tag.QuoteID)!],
    [Tag.Symbol, message.get(Tag.Symbol)!],
    [Tag.QuoteStatus, faults.length === 0 ? "0" : "5"],
    [Tag.TransactTime, writeTime(nowMs())],
    ...(faults.length === 0 ? [] : [[Tag.Text, faults.join("; ")] as const]),
  ];
  request.answer(() => outbox.send(MsgType.QuoteStatusReport, fields, {}));
}

/** Reads one side; a side without a size is left out. @throws OrderRefusal, UnitError */
function readQuoted(
  message: FixMessage,
  side: "Bid" | "Offer",
  market: Market,
): [ticks: number, lots: number] {
  const ticks = readTicks(message, Tag[`${side}Px`], market);
  const lots = readLots(message, Tag[`${side}Size`], market);
  if (lots !== 0 && (ticks === undefined) !== (lots === undefined)) {
    throw new OrderRefusal(UNSUPPORTED, `a quote has both ${side}Px and ${side}Size, or neither`);
  }
  return [ticks ?? 0, lots ?? 0];
}
