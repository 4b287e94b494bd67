import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { accessContract } from "@lockstep/domain/access/access-contract";
import { accessCodecs, accessService } from "@lockstep/domain/access/access-messages";
import { Access } from "@lockstep/domain/access/access-service";
import { SIGN_INS } from "@lockstep/domain/access/access-versions";
import { protocol } from "@lockstep/domain/contract/protocol";
import { accessKeySource } from "@lockstep/gateway/access/access-keys";
import { signRequest } from "@lockstep/gateway/access/request-signature";
import { SecretBox } from "@lockstep/gateway/access/secret-box";
import { createGateway, type Gateway } from "@lockstep/gateway/gateway";
import { pino } from "pino";
import { afterEach, beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { MemoryCluster } from "../../../../gateway/test/memory-cluster.ts";
import type {} from "../node/node-plugin.ts"; // app.secretFor
import type { ProviderOptions } from "../features/sign-in/provider-options.ts";
import { signInPlugin } from "../features/sign-in/sign-in-plugin.ts";

const ANN = "ann@example.org";
const HOST = "localhost:8080";
const secretBox = new SecretBox(new Uint8Array(32).fill(9));

/** Emails that the gateways have sent. */
let mails: { readonly to: string; readonly text: string }[];
let cluster: MemoryCluster;
let gateways: Gateway[];

async function startGateway(provider?: ProviderOptions): Promise<Gateway> {
  const gateway = await createGateway({
    protocols: [protocol(accessContract, accessCodecs)],
    port: cluster,
    keySource: accessKeySource,
    secretBox,
    developmentKeys: [{ key: "dev", principalId: 1, roles: 4 }],
    logger: pino({ level: "silent" }),
    plugins: [
      async (app) => {
        app.decorate("secretFor", (purpose) => secretBox.derive(purpose));
        const mailer = { send: async (mail: (typeof mails)[number]) => void mails.push(mail), close() {} };
        await app.register(
          signInPlugin({ title: "House", mailer, provider, nodeUrls: () => ["http://10.0.0.1:8080"] }),
        );
      },
    ],
  });
  gateways.push(gateway);
  return gateway;
}

beforeEach(async () => {
  mails = [];
  gateways = [];
  cluster = new MemoryCluster(accessService(new Access()));
  cluster.version = SIGN_INS;
  const gateway = await startGateway();
  const operate = (path: string, payload: object) =>
    gateway.app.inject({
      method: "POST",
      url: `/v1/access/${path}`,
      payload,
      headers: { "x-lockstep-key": "dev" },
    });
  await operate("create-principal", { principalId: 7, roles: ["clerk"], name: "Ann" });
  const linked = await operate("link-identity", { principalId: 7, kind: "mail", identity: ANN });
  expect(linked.statusCode).toBe(200);
});
afterEach(() => Promise.all(gateways.map((gateway) => gateway.close())));

interface Answer {
  readonly status: number;
  readonly body: Record<string, unknown>;
}

/** A browser: it keeps cookies, and may continue at another gateway. */
class Browser {
  gateway: Gateway = gateways[0]!;
  readonly cookies = new Map<string, string>();

  async ask(method: "GET" | "POST" | "DELETE", url: string, payload?: object, headers = {}): Promise<Answer> {
    const cookie = [...this.cookies].map(([name, value]) => `${name}=${value}`).join("; ");
    const own = { host: HOST, "sec-fetch-site": "same-origin", ...(cookie === "" ? {} : { cookie }) };
    const answer = await this.gateway.app.inject({
      method,
      url,
      headers: { ...own, ...headers },
      ...(payload === undefined ? {} : { payload }),
    });
    for (const { name, value } of answer.cookies) this.cookies.set(name, value);
    return { status: answer.statusCode, body: answer.body === "" ? {} : answer.json() };
  }

  /** Asks for a code, and returns the code and the link of the email. */
  async askForCode(mail = ANN, headers = {}): Promise<{ code: string; link: string | undefined }> {
    const sent = mails.length;
    expect(await this.ask("POST", "/v1/session/code", { mail, page: "/staff/" }, headers)).toEqual({
      status: 202,
      body: {},
    });
    await expect.poll(() => mails.length).toBe(sent + 1);
    const { text } = mails.at(-1)!;
    return { code: text.slice(0, 9), link: /#sign-in\/(\S+)/.exec(text)?.[1] };
  }

  async signIn(): Promise<void> {
    const { code } = await this.askForCode();
    expect(await this.ask("POST", "/v1/session/mail", { code })).toEqual({ status: 200, body: {} });
  }

  /** Returns the name of the signed-in user. */
  async person(): Promise<unknown> {
    const { session } = (await this.ask("GET", "/v1/session")).body as { session?: { name: string } };
    return session?.name;
  }
}

const own = "/v1/access/principal?principalId=7";

describe("a code in a mail", () => {
  test("signs its owner in at every gateway, with the roles of the log", async () => {
    const browser = new Browser();
    await browser.signIn();
    browser.gateway = await startGateway();
    expect((await browser.ask("GET", "/v1/session")).body).toMatchObject({
      session: { principalId: 7, roles: ["clerk"], name: "Ann", kind: "mail", identity: ANN },
    });
    expect(await browser.ask("GET", own)).toMatchObject({ status: 200, body: { name: "Ann" } });
  });

  test("is read as people type it, works once, and only in the browser that asked for it", async () => {
    const browser = new Browser();
    const { code } = await browser.askForCode();
    const typed = { code: ` ${code.toLowerCase().replace("-", " ")}` };
    expect((await new Browser().ask("POST", "/v1/session/mail", typed)).status).toBe(401);
    const before = new Map(browser.cookies);
    expect((await browser.ask("POST", "/v1/session/mail", typed)).status).toBe(200);
    const other = new Browser();
    for (const [name, value] of before) other.cookies.set(name, value);
    expect((await other.ask("POST", "/v1/session/mail", typed)).status).toBe(401);
    await browser.ask("DELETE", "/v1/session");
    expect((await other.ask("POST", "/v1/session/mail", typed)).status).toBe(401);
  });

  test("comes with a link for any device, and both count as one", async () => {
    const { code, link } = await new Browser().askForCode();
    const phone = new Browser();
    expect((await phone.ask("POST", "/v1/session/mail", { link: `${link}x` })).status).toBe(401);
    expect((await phone.ask("POST", "/v1/session/mail", { link })).status).toBe(200);
    expect(await phone.person()).toBe("Ann");
    expect((await new Browser().ask("POST", "/v1/session/mail", { link })).status).toBe(401);
    expect(code).toMatch(/^[A-Z2-9]{4}-[A-Z2-9]{4}$/);
  });

  test("never comes with a link to a host that a request made up", async () => {
    expect((await new Browser().askForCode(ANN, { host: "evil.example" })).link).toBeUndefined();
    expect((await new Browser().askForCode(ANN, { host: "10.0.0.1:8080" })).link).toBeDefined();
  });

  test("is sent to known addresses alone, and the answer does not tell", async () => {
    const browser = new Browser();
    const answer = await browser.ask("POST", "/v1/session/code", { mail: "eve@example.org" });
    expect(answer).toEqual({ status: 202, body: {} });
    expect([...browser.cookies.keys()]).toEqual(["sign-in"]);
    await browser.askForCode();
    expect(mails.map(({ to }) => to)).toEqual([ANN]);
  });

  test("is refused for an address that got too many", async () => {
    for (let sent = 0; sent < 5; sent++) await new Browser().askForCode();
    const answer = await new Browser().ask("POST", "/v1/session/code", { mail: ANN.toUpperCase() });
    expect(answer).toMatchObject({ status: 429, body: { code: "RATE_LIMITED" } });
  });
});

describe("a session", () => {
  test("ends at every gateway when its user signs out, also for a copy of the cookie", async () => {
    const browser = new Browser();
    await browser.signIn();
    const copy = new Browser();
    copy.gateway = await startGateway();
    for (const [name, value] of browser.cookies) copy.cookies.set(name, value);
    expect((await copy.ask("GET", own)).status).toBe(200);
    await browser.ask("DELETE", "/v1/session");
    expect([await browser.person(), await copy.person()]).toEqual([undefined, undefined]);
    expect((await copy.ask("GET", own)).status).toBe(401);
  });

  test("ends on all devices of a person on request", async () => {
    const [one, other] = [new Browser(), new Browser()];
    await one.signIn();
    await other.signIn();
    await one.ask("DELETE", "/v1/session?everywhere=true");
    expect(await other.person()).toBeUndefined();
  });

  test("is of no use to a page of another site", async () => {
    const browser = new Browser();
    await browser.signIn();
    const key = { kind: "mail", identity: ANN };
    for (const headers of [
      { "sec-fetch-site": "cross-site" },
      { "sec-fetch-site": "same-site", origin: "http://localhost:3000" },
    ]) {
      expect((await browser.ask("POST", "/v1/access/unlink-identity", key, headers)).status).toBe(403);
      expect((await browser.ask("GET", "/v1/session", undefined, headers)).status).toBe(403);
      expect((await browser.ask("DELETE", "/v1/session", undefined, headers)).status).toBe(403);
    }
    expect(await browser.person()).toBe("Ann");
    expect((await browser.ask("POST", "/v1/access/unlink-identity", key)).status).toBe(200);
    expect(await browser.person()).toBeUndefined();
  });

  test("gives the page a key that signs its requests at nodes that get no cookie", async () => {
    const browser = new Browser();
    await browser.signIn();
    const { session } = (await browser.ask("GET", "/v1/session")).body as {
      session: { key: string; secret: string };
    };
    const { key, secret } = session;
    const timestamp = String(Date.now());
    const signature = signRequest(Buffer.from(secret), timestamp, { method: "GET", path: own });
    const signed = {
      "x-lockstep-key": key,
      "x-lockstep-timestamp": timestamp,
      "x-lockstep-signature": signature,
    };
    const stranger = new Browser();
    expect((await stranger.ask("GET", own, undefined, signed)).status).toBe(200);
    const { "x-lockstep-signature": _, ...unsigned } = signed;
    expect((await stranger.ask("GET", own, undefined, unsigned)).body).toMatchObject({
      code: "SIGNATURE_MISSING",
    });
    await browser.ask("DELETE", "/v1/session");
    expect((await stranger.ask("GET", own, undefined, signed)).body).toMatchObject({ code: "UNKNOWN_KEY" });
  });
});

const [BASIC, POST] = ["client_secret_basic", "client_secret_post"];
const SECRET = "s3+cr/t:=% é";

/** Starts a provider that takes the secret in one way only, and a gateway. @returns a function that signs in, and the ways that were tried */
async function startProvider(announced: string[] | undefined, registered: string) {
  const tried: string[] = [];
  const server = createServer((request, response) => {
    void request.toArray().then((chunks) => {
      const answer = (status: number, body: object) =>
        response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(body));
      if (request.method === "GET") {
        const endpoints = { authorization_endpoint: `${issuer}/auth`, token_endpoint: `${issuer}/token` };
        return answer(200, { issuer, ...endpoints, token_endpoint_auth_methods_supported: announced });
      }
      const form = new URLSearchParams(chunks.join(""));
      const basic = Buffer.from(request.headers.authorization?.slice(6) ?? "", "base64").toString();
      const ways = {
        form: form.get("client_secret") === SECRET,
        header: new URLSearchParams(basic.replace(":", "=")).get("desk") === SECRET,
        unencoded: basic === `desk:${SECRET}`,
      };
      tried.push(
        Object.entries(ways)
          .flatMap(([way, isUsed]) => (isUsed ? way : []))
          .join(),
      );
      if (tried.at(-1) !== registered) {
        response.setHeader("www-authenticate", basic === "" ? [] : 'Basic realm="login"');
        return answer(401, { error: "invalid_client" });
      }
      const iat = Math.floor(Date.now() / 1_000);
      const claims = { iss: issuer, sub: "ann", aud: "desk", iat, exp: iat + 60, nonce: form.get("code") };
      const parts = [{ alg: "RS256" }, claims, "unchecked"].map((part) =>
        Buffer.from(JSON.stringify(part)).toString("base64url"),
      );
      return answer(200, { access_token: "unused", token_type: "Bearer", id_token: parts.join(".") });
    });
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void server.close());
  const issuer = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const { app } = await startGateway({ issuer, clientId: "desk", clientSecret: SECRET });
  const payload = { principalId: 7, kind: "provider", identity: `${issuer} ann` };
  await app.inject({
    method: "POST",
    url: "/v1/access/link-identity",
    payload,
    headers: { "x-lockstep-key": "dev" },
  });
  async function signIn(): Promise<string> {
    const visit = await app.inject({ url: "/v1/session/provider", headers: { host: HOST } });
    const asked = new URL(visit.headers.location!).searchParams;
    const cookie = String(visit.headers["set-cookie"]).split(";")[0]!;
    const url = `/v1/session/provider/callback?code=${asked.get("nonce")}&state=${asked.get("state")}`;
    return (await app.inject({ url, headers: { host: HOST, cookie } })).headers.location!;
  }
  return { signIn, tried };
}

test.each([
  [[BASIC], "header", []],
  [[POST], "form", []],
  [[BASIC, POST], "form", []],
  [[BASIC, POST], "header", ["form"]],
  [[BASIC], "unencoded", ["header"]],
  [undefined, "header", []],
  [undefined, "form", ["header", "unencoded"]],
])(
  "at a provider that announces %j, a client whose way is %s signs in, and remembers it",
  async (announced, way, refused) => {
    const { signIn, tried } = await startProvider(announced, way);
    expect([await signIn(), await signIn()]).toEqual(["/", "/"]);
    expect(tried).toEqual([...refused, way, way]);
  },
);

test("a client that the provider refuses in every way is not signed in", async () => {
  const { signIn, tried } = await startProvider([BASIC, POST], "none");
  expect(await signIn()).toContain("#sign-in-refused/");
  expect(tried).toEqual(["form", "header", "unencoded"]);
});
