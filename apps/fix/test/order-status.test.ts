import { LockstepError } from "@lockstep/trading/client";
import { expect, test } from "vitest";
import { type Field, FixMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import type { AccountSession } from "../orders/account-session.ts";
import { tellState } from "../orders/order-entry.ts";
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
