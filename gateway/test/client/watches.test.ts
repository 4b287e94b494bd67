import { expect, test } from "vitest";
import { LockstepError } from "../../client/lockstep-error.ts";
import type { CommandListener } from "../../client/requests/requester.ts";
import { Watches } from "../../client/requests/watches.ts";

const ON = { name: "account 1", isOn: true };
const COMMAND = { command: "exchange.cancel-on-disconnect", body: { accountId: 1 } };

function watching(): { watches: Watches; sent: CommandListener[]; waiting: Set<string> } {
  const sent: CommandListener[] = [];
  const waiting = new Set<string>();
  const watches = new Watches({
    dispatch: (_path, _fields, _options, listener) => void sent.push(listener),
    isWaitingFor: (path) => waiting.has(path),
  });
  watches.note(ON, COMMAND, false);
  return { watches, sent, waiting };
}

test("a watch is renewed once after a lost connection, and again if that times out", () => {
  const { watches, sent } = watching();
  watches.lose();
  watches.renew();
  watches.renew();
  expect(sent).toHaveLength(1);
  sent[0]!.onFailed(new LockstepError("OUTCOME_UNKNOWN", ""));
  watches.renew();
  expect(sent).toHaveLength(2);
});

test("a watch whose reply may belong to an earlier connection is renewed at once", () => {
  const { watches, sent } = watching();
  watches.note(ON, COMMAND, true);
  expect(sent).toHaveLength(1);
});

test("a watch that the program ends while it reconnects stays ended", () => {
  const { watches, sent, waiting } = watching();
  waiting.add(COMMAND.command);
  watches.lose();
  watches.renew();
  waiting.clear();
  watches.note({ ...ON, isOn: false }, COMMAND, true);
  watches.lose();
  watches.renew();
  expect(sent).toEqual([]);
});
