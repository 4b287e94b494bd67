import {
  type CommandListener,
  LockstepError,
  Market,
  type Markets,
  type MarketTerms,
} from "@lockstep/trading/client";
import { expect, test } from "vitest";
import { type Field, FixMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import type { AccountSession } from "../orders/account-session.ts";
import { changeOrder } from "../orders/order-changes.ts";
import { placeOrder, tellState } from "../orders/order-entry.ts";
import { OrderReports } from "../orders/order-reports.ts";
import { PendingRequests } from "../orders/pending-requests.ts";
import { Answers } from "../session/answers.ts";

test("a status request that finds the history behind gets a business reject, and the session goes on", async () => {
  const sent: [string, readonly Field[]][] = [];
  const account = {
    accountId: 2,
    reports: {
      known: () => undefined,
      present: () => Promise.reject(new LockstepError("HISTORY_BEHIND", "The history is behind.")),
    },
    outbox: { send: (type: string, fields: readonly Field[]) => sent.push([type, fields]) },
  } as unknown as AccountSession;
  const message = FixMessage.parse("35=H\x0134=7\x0111=old\x0137=12\x01");
  await tellState(account, new Answers((send) => send()).add(message));
  expect(sent).toEqual([["j", expect.arrayContaining([[Tag.BusinessRejectRefID, "old"]])]]);
});

test.each([
  ["a cancel of a closed order", changeOrder, "35=F|41=old|37=12", "ORDER_CLOSED", "9"],
  ["a duplicate order", placeOrder, "35=D|38=1|40=1", "CLIENT_ORDER_ID_TAKEN", "8"],
])(
  "%s is refused without the order's state while the history is behind",
  async (_, handle, fields, code, type) => {
    const asset = { assetId: 1, code: "USD", decimals: 0 };
    const terms = { marketId: 1, symbol: "A-USD", lotSize: 1, tickSize: 1 } as MarketTerms;
    const markets = { all: [new Market(terms, asset, asset)] } as unknown as Markets;
    const client = {
      query: () => Promise.reject(new LockstepError("HISTORY_BEHIND", "The history is behind.")),
      dispatch: (...given: unknown[]) =>
        (given.at(-1) as CommandListener).onFailed(LockstepError.from({ code, status: 409, value: 12 })),
    };
    const outcome = await new Promise((resolve) => {
      const account = {
        client,
        accountId: 2,
        ids: { isKnown: () => false, noteSent: () => undefined },
        identities: { isStale: () => false, of: () => ({}) },
        pending: new PendingRequests(),
        reports: new OrderReports({ client } as never),
        outbox: { send: resolve },
        nowMs: () => 0,
        onFailed: resolve,
      } as unknown as AccountSession;
      const message = FixMessage.parse(`${fields}|34=7|11=new|55=A-USD|54=1|`.replaceAll("|", "\x01"));
      void handle(account, new Answers((send) => send()).add(message), markets);
    });
    expect(outcome).toBe(type);
  },
);
