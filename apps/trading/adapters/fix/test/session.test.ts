import { signRequest } from "@lockstep/gateway/access/request-signature";
import { expect, test } from "vitest";
import { writeTime } from "../codec/fix-time.ts";
import type { Field } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import { alice, connected, fixExchange, order } from "./fix-exchange.ts";
import { FixClient } from "./fix-client.ts";

const exchange = fixExchange();

test("a client that lost its connection continues at another gateway, and gets what it missed, once", async () => {
  const client = await connected(exchange.acceptor, "ROAMER", alice);
  client.send("D", order("1"));
  const first = await client.expectReport("0");
  client.send("D", order("2"));
  client.cut(); // The order may have arrived, or not.
  const again = await connected(exchange.other, "ROAMER", alice, client.next);
  again.send("2", [
    [Tag.BeginSeqNo, String(first.sequence)],
    [Tag.EndSeqNo, "0"],
  ]);
  const repeated = await again.expectReport("0");
  expect(repeated.get(Tag.PossDupFlag)).toBe("Y");
  expect(repeated.get(Tag.ExecID)).toBe(first.get(Tag.ExecID));
  expect(repeated.sequence).toBe(first.sequence);
});

test("a client begins the numbers anew without another connection", async () => {
  const client = await connected(exchange.acceptor, "DAILY", alice);
  client.send("1", [[Tag.TestReqID, "before"]]);
  await client.expect("0");
  client.next = 1;
  client.logOn([...alice, [Tag.ResetSeqNumFlag, "Y"]]);
  const answer = await client.expect("A");
  expect([answer.sequence, answer.get(Tag.ResetSeqNumFlag)]).toEqual([1, "Y"]);
  client.send("1", [[Tag.TestReqID, "after"]]);
  expect((await client.expect("0")).sequence).toBe(2);
});

test("an order that may have been sent before is answered with its state", async () => {
  const client = await connected(exchange.acceptor, "CAREFUL", alice);
  client.send("D", order("careful-1"), [[Tag.PossResend, "Y"]]);
  await client.expectReport("0");
  client.send("D", order("careful-1"), [[Tag.PossResend, "Y"]]);
  expect((await client.expectReport("I")).get(Tag.ClOrdID)).toBe("careful-1");
});

test("a Logon needs a clock that is right", async () => {
  const client = new FixClient(exchange.acceptor.port, "LATE");
  const time: Field = [Tag.SendingTime, writeTime(Date.now() - 300_000)];
  client.send("A", [[Tag.EncryptMethod, "0"], [Tag.HeartBtInt, "30"], ...alice], [time]);
  expect((await client.expect("5")).get(Tag.Text)).toContain("SendingTime");
});

test("a key proves itself by a signature, which is accepted once", async () => {
  const sentMs = exchange.nowMs();
  const time: Field = [Tag.SendingTime, writeTime(sentMs)];
  const signature = signRequest(Buffer.from("builder"), String(sentMs), { method: "GET", path: "/v1/ws" });
  const logOn = (): FixClient => {
    const client = new FixClient(exchange.acceptor.port, "SIGNED");
    const proof: Field[] = [
      [Tag.RawDataLength, String(signature.length)],
      [Tag.RawData, signature],
      [Tag.Username, "bob"],
    ];
    client.send("A", [[Tag.EncryptMethod, "0"], [Tag.HeartBtInt, "30"], ...proof], [time]);
    return client;
  };
  await logOn().expect("A");
  expect((await logOn().expect("5")).get(Tag.Text)).toContain("already received");
});

test("a Logon needs a valid key, and a gateway that has this name", async () => {
  const textOf = async (credentials: Parameters<typeof connected>[2], target?: string): Promise<string> => {
    const client = new FixClient(exchange.acceptor.port, "STRANGER");
    client.send(
      "A",
      [[Tag.EncryptMethod, "0"], [Tag.HeartBtInt, "30"], ...credentials],
      target === undefined ? [] : [[Tag.TargetCompID, target]],
    );
    const logout = await client.expect("5");
    await client.closed();
    return logout.get(Tag.Text)!;
  };
  expect(
    await textOf([
      [Tag.Username, "alice"],
      [Tag.Password, "wrong"],
    ]),
  ).toBe("Password (554) is not the secret of the key");
  expect(await textOf([[Tag.Username, "alice"]])).toContain("Password (554)");
  expect(await textOf([])).toContain("Username (553)");
  expect(
    await textOf([
      [Tag.Username, "nobody"],
      [Tag.Password, "x"],
    ]),
  ).toContain("unknown");
  expect(await textOf(alice, "BINANCE")).toContain("TargetCompID must be LOCKSTEP");
});
