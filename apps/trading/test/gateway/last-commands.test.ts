import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { decoders, exchangeCodecs } from "@lockstep/domain/exchange/exchange-messages";
import { protocol } from "@lockstep/domain/contract/protocol";
import { expect, test, vi } from "vitest";
import type { AnswerHandler } from "@lockstep/gateway/requests/pending-answers";
import { Catalog } from "@lockstep/gateway/catalog";
import { Outcome } from "@lockstep/gateway/cluster-port";
import type { Requests } from "@lockstep/gateway/requests/requests";
import { LastCommands } from "@lockstep/gateway/websocket/last-commands";

const catalog = new Catalog([protocol(exchangeContract, exchangeCodecs)]);
const caller = { principalId: 5, roles: 1 };

test("a command that a client left for the loss of its connection is sent until it is answered", () => {
  vi.useFakeTimers();
  const sent: object[] = [];
  const outcomes = [Outcome.NoLeader, Outcome.Unknown, Outcome.Replied];
  const submit = (_caller: object, message: Uint8Array, _key: undefined, handler: AnswerHandler): void => {
    const view = new DataView(message.buffer, message.byteOffset, message.byteLength);
    sent.push(new decoders.ConnectionLost().wrap(view, 0).toObject());
    handler.onAnswer(outcomes.shift()!, new Uint8Array(), 0);
  };
  const commands = new LastCommands({ requests: { submit } as unknown as Requests });
  const body = { accountId: 2, connectionId: "77" };
  const answer = { kind: "reply", name: "disconnect-watched", body } as const;
  commands.note(catalog.request("command", "exchange.cancel-on-disconnect"), caller, answer);
  commands.note(catalog.request("command", "exchange.place-order"), caller, { ...answer, body: {} });
  expect(sent).toEqual([]);
  commands.send();
  vi.runAllTimers();
  vi.useRealTimers();
  expect(sent).toEqual([1, 2, 3].map(() => ({ accountId: 2, connectionId: 77 })));
});
