import { generateKeyPairSync, type KeyObject, sign } from "node:crypto";
import { Role } from "@lockstep/domain/contract/context";
import { storedPublicKey } from "@lockstep/gateway/access/public-keys";
import { Problem } from "@lockstep/gateway/problem";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { TableOfKeys } from "../../../../../gateway/test/test-gateway.ts";
import { type Answer, BinanceClient } from "./binance-client.ts";
import { ALICE, type ExchangeInMemory } from "../../../test/exchange-in-memory.ts";
import { startBinanceInMemory } from "./binance-in-memory.ts";

let exchange: ExchangeInMemory;
let client: BinanceClient;
beforeAll(async () => {
  exchange = await startBinanceInMemory();
  client = new BinanceClient(exchange.gateway, () => exchange.run.nowUs / 1_000);
});
afterAll(() => exchange.gateway.close());

const pemOf = (key: KeyObject): string => key.export({ type: "spki", format: "pem" }).toString();
const KINDS = {
  RSA: () => generateKeyPairSync("rsa", { modulusLength: 2_048 }),
  Ed25519: () => generateKeyPairSync("ed25519"),
};

test.each(["RSA", "Ed25519"] as const)("a bot signs with its own %s key", async (kind) => {
  const { privateKey, publicKey } = KINDS[kind]();
  const keys = exchange.options.keySource(exchange.gateway.app.cluster) as TableOfKeys;
  keys.keys.set(kind, {
    principalId: ALICE.principalId,
    roles: Role.Trader,
    sealedSecret: keys.box.seal(kind, storedPublicKey(pemOf(publicKey))),
  });
  const limit = "symbol=BTCUSD&side=BUY&type=LIMIT&timeInForce=GTC&quantity=0.1&price=100";
  const text = `${limit}&timestamp=${exchange.run.nowUs / 1_000}`;
  const signature = sign(kind === "RSA" ? "sha256" : null, Buffer.from(text), privateKey).toString("base64");
  const post = (query: string): Promise<Answer> => client.send("POST", `order?${query}`, kind);
  expect((await post(`${text}&signature=${encodeURIComponent(signature)}`)).body.status).toBe("NEW");
  // The same signature, written in another way, is no new one.
  const copied = encodeURIComponent(signature.replace(/=*$/, ""));
  expect((await post(`${text}&signature=${copied}`)).body.code).toBe(-1022);
  const changed = text.replace("0.1", "0.2");
  expect((await post(`${changed}&signature=${encodeURIComponent(signature)}`)).body.code).toBe(-1022);
});

test("a text that is no public key of these kinds is refused", () => {
  const weak = generateKeyPairSync("rsa", { modulusLength: 1_024 }).publicKey;
  const other = generateKeyPairSync("ec", { namedCurve: "P-256" }).publicKey;
  const hidden = generateKeyPairSync("ed25519").privateKey.export({ type: "pkcs8", format: "pem" });
  for (const text of ["", "-----BEGIN PUBLIC KEY-----", pemOf(weak), pemOf(other), String(hidden)]) {
    expect(() => storedPublicKey(text)).toThrow(Problem);
  }
});
