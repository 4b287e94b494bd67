import { execFileSync, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect as connectTls } from "node:tls";
import { expect, test } from "vitest";
import { writeMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import { alice, connected, fixExchange, order } from "./fix-exchange.ts";
import { FixClient } from "./fix-client.ts";

const exchange = fixExchange();
const hasOpenssl = spawnSync("openssl", ["version"]).status === 0;
if (!hasOpenssl) console.log("skipped: TLS; there is no openssl command to make a certificate with");

test.skipIf(!hasOpenssl)("a client connects by TLS, and knows the gateway by its certificate", async () => {
  const tls = mkdtempSync(join(tmpdir(), "fix-tls-"));
  const names = ["-subj", "/CN=localhost", "-addext", "subjectAltName=IP:127.0.0.1"];
  const files = ["-keyout", join(tls, "key.pem"), "-out", join(tls, "certificate.pem")];
  execFileSync("openssl", ["req", "-x509", "-newkey", "rsa:2048", "-nodes", ...names, ...files], {
    stdio: "ignore",
  });
  const { port } = await exchange.open({ tls });
  const ca = readFileSync(join(tls, "certificate.pem"));
  const client = new FixClient(port, "ENCRYPTED", connectTls({ port, host: "127.0.0.1", ca }));
  client.logOn(alice);
  await client.expect("A");
  client.send("D", order("tls-1"));
  expect((await client.expectReport("0")).get(Tag.ClOrdID)).toBe("tls-1");
  const plain = new FixClient(port, "PLAIN");
  plain.logOn(alice);
  await plain.closed();
  expect(plain.received).toEqual([]);
});

test("a standalone gateway tells the cluster the address of the FIX client", async () => {
  const { port } = exchange.other;
  const socket = connect({ port, host: "127.0.0.1", localAddress: "127.0.0.2" });
  const client = new FixClient(port, "REMOTE", socket);
  client.logOn(alice);
  await client.expect("A");
  expect(exchange.addresses).toContain("127.0.0.2");
});

test("after 10 MB without a separator, garbled messages and a wrong checksum, the session goes on", async () => {
  const client = await connected(exchange.acceptor, "NOISY", alice);
  const noise = Buffer.from("8=FIX.4.4".repeat(7_000));
  for (let bytes = 0; bytes < 10_000_000; bytes += noise.length) client.write(noise);
  const wrong = writeMessage([[Tag.MsgType, "0"]]);
  client.write(wrong.replace(/10=\d{3}/, "10=999"));
  client.write(wrong.replace("9=5", "9=4"));
  client.send("1", [[Tag.TestReqID, "still there"]]);
  expect((await client.expect("0")).get(Tag.TestReqID)).toBe("still there");
});

test("a Logon with a wrong field is refused with the reason", async () => {
  const reasonFor = async (fields: Parameters<FixClient["send"]>[1]): Promise<string> => {
    const client = new FixClient(exchange.acceptor.port, "WRONG");
    client.send("A", [...fields, ...alice]);
    const logout = await client.expect("5");
    await client.closed();
    return logout.get(Tag.Text)!;
  };
  expect(await reasonFor([[Tag.EncryptMethod, "0"]])).toBe("Logon needs HeartBtInt (108)");
  const method = [Tag.EncryptMethod, "0"] as const;
  expect(await reasonFor([method, [Tag.HeartBtInt, "soon"]])).toContain(
    "HeartBtInt has no value of type INT",
  );
  expect(await reasonFor([method, [Tag.HeartBtInt, "-1"]])).toBe("HeartBtInt must be 0 or more");
  expect(await reasonFor([method, [Tag.HeartBtInt, "30"], [Tag.HeartBtInt, "30"]])).toContain("twice");
});

test("a client that asks for all messages gets those that the log has, and gap fills for the others", async () => {
  const client = await connected(exchange.acceptor, "ASKS-AGAIN", alice);
  client.send("D", order("again-1"));
  await client.expectReport("0");
  client.send("2", [
    [Tag.BeginSeqNo, "0"],
    [Tag.EndSeqNo, "0"],
  ]);
  const gap = await client.expect("4");
  const report = await client.expect("8");
  expect([gap.sequence, report.get(Tag.PossDupFlag)]).toEqual([1, "Y"]);
  expect(report.sequence).toBe(Number(gap.get(Tag.NewSeqNo)));
});

test("a second Logon, while the first one waits for the daily reset, ends the connection and opens no session", async () => {
  const reasons: unknown[] = [];
  const logger = {
    info: () => undefined,
    warn: (facts: { reason?: string }) => void reasons.push(facts.reason),
  };
  const { port } = await exchange.open({ resetTime: (Date.now() + 1_500) % 86_400_000, logger });
  const client = new FixClient(port, "IMPATIENT");
  client.logOn(alice);
  client.next = 1;
  client.logOn(alice);
  await client.closed();
  expect(client.received).toEqual([]);
  expect(reasons[0]).toBe("the client did not wait for the answer to its Logon");
});

test.each([
  ["a rejected Logon", false],
  ["a Logon that resets a live session", true],
])("a second Logon right after %s does not reach the cluster", async (_, isLive) => {
  const { port } = exchange.other;
  const localAddress = isLive ? "127.0.0.3" : "127.0.0.4";
  const socket = connect({ port, host: "127.0.0.1", localAddress });
  const client = new FixClient(port, `TWICE-${isLive}`, socket);
  if (isLive) {
    client.logOn(alice);
    await client.expect("A");
  }
  const linkCount = (): number => exchange.addresses.filter((address) => address === localAddress).length;
  const before = linkCount();
  socket.cork();
  for (const sequence of [isLive ? 1 : 2, 1]) {
    client.next = sequence;
    client.logOn([...alice, [Tag.ResetSeqNumFlag, "Y"]]);
  }
  socket.uncork();
  await client.closed();
  await connected(exchange.other, `LATER-${isLive}`, alice);
  expect(linkCount()).toBe(before);
});

test("a large message before the Logon ends the connection unanswered", async () => {
  const client = new FixClient(exchange.acceptor.port, "LARGE");
  client.send("A", [[Tag.Password, "x".repeat(20_000)]]);
  await client.closed();
  expect(client.received).toEqual([]);
});

test("silent connections beyond the limit neither end a session nor keep a client at their address from logging on", async () => {
  const { port } = await exchange.open({});
  const logOn = async (compId: string): Promise<FixClient> => {
    const client = new FixClient(port, compId);
    client.logOn(alice);
    await client.expect("A");
    return client;
  };
  const early = await logOn("EARLY");
  const silent = [];
  for (let nth = 0; nth < 1_010; nth++) {
    silent.push(connect(port, "127.0.0.1").on("error", () => undefined)); // An eviction may reset it.
    await once(silent[nth]!.resume(), "connect");
  }
  await logOn("LATE");
  expect([silent[0]!.destroyed, early.isClosed]).toEqual([true, false]);
  for (const socket of silent) socket.destroy();
});
