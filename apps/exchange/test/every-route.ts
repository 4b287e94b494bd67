import { createHmac } from "node:crypto";
import type {} from "@lockstep/theatre/payments/payment-options"; // NodeOptions.payments
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Role } from "@lockstep/domain/contract/context";
import { GATEWAY, newSessionId } from "@lockstep/gateway/access/browser-sessions";
import type { DeclaredRoute } from "@lockstep/gateway/access/route-access";
import { SessionCookie } from "@lockstep/gateway/access/session-cookie";
import type { ApplicationNode } from "@lockstep/host/application-node";
import { openSecretBox } from "@lockstep/host/node/files/key-file";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import type { FastifyInstance, FastifyReply, LightMyRequestResponse } from "fastify";
import { type ApiKey, signedBy, startPublicNode } from "../../framework/host/test/public-node.ts";
import { STRIPE_KEY, TestStripeServer } from "../../theatre/testing/providers/stripe-server.ts";
import { application } from "../application.ts";

export interface Route {
  readonly method: string;
  /** Path as it was registered, such as `/shows/:showId`. */
  readonly url: string;
}

export interface Credential {
  readonly key?: ApiKey;
  readonly headers?: Readonly<Record<string, string>>;
}

export interface Sent {
  readonly method: string;
  readonly path: string;
  readonly query?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

export const isOfBinance = (path: string): boolean => /^\/s?api\//.test(path);

/** A public node with every optional route: the site, payments, a sign-in provider, the outbox and the history. */
export class EveryRoute {
  readonly app: FastifyInstance;
  /** Addresses at which the node listens. */
  readonly addresses: readonly string[];
  #requestCount = 0;
  #lastPrincipalId = 100;

  private constructor(
    private readonly node: ApplicationNode,
    private readonly stripe: TestStripeServer,
    private readonly data: string,
    readonly operator: ApiKey,
  ) {
    this.app = node.gateway.app;
    this.addresses = [new URL(node.url).host, node.nativeAddress];
  }

  static async start(): Promise<EveryRoute> {
    const stripe = await TestStripeServer.start();
    const secrets = makeDirectory();
    writeFileSync(join(secrets, "key"), STRIPE_KEY);
    writeFileSync(join(secrets, "webhook"), "whsec_test");
    const { node, data, operator } = await startPublicNode(application, {
      payments: `stripe@${stripe.url}`,
      paymentsKeyFile: join(secrets, "key"),
      paymentsWebhookFile: join(secrets, "webhook"),
      openid: stripe.url, // It knows no such path, so a sign-in there fails at once.
      openidClient: "theatre",
    });
    return new EveryRoute(node, stripe, data, operator);
  }

  /** Lists the routes that Fastify's router has. It prints those with a wildcard without a part of their path. */
  routerTable(): Route[] {
    const parents: string[] = [];
    return this.app
      .printRoutes({ commonPrefix: false })
      .split("\n")
      .flatMap((line) => {
        const [, indent = "", part, methods = ""] = /^([│ ]*)[├└]── (\S+)(?: \((.*)\))?$/.exec(line) ?? [];
        if (part === undefined) return [];
        parents.length = indent.length / 4;
        parents.push(part);
        return methods
          .split(", ")
          .flatMap((method) => (method === "" ? [] : { method, url: parents.join("") }));
      });
  }

  /** Lists the routes as Fastify has announced them, without the HEAD twins of GET routes. */
  routes(): DeclaredRoute[] {
    return this.app.declaredRoutes.filter(({ method }) => method !== "HEAD");
  }

  /** Sends a request from an address of its own, so that no rate limit counts two. */
  send({ key, headers: own }: Credential, sent: Sent): Promise<LightMyRequestResponse> {
    const { method, path, body } = sent;
    const nth = ++this.#requestCount;
    let { query = "" } = sent;
    let proof = {};
    if (key !== undefined && isOfBinance(path)) {
      query += `${query === "" ? "" : "&"}timestamp=${Date.now()}&recvWindow=${20_000 + (nth % 40_000)}`;
      query += `&signature=${createHmac("sha256", key.secret)
        .update(query + (body ?? ""))
        .digest("hex")}`;
      proof = { "x-mbx-apikey": key.key };
    }
    const url = query === "" ? path : `${path}?${query}`;
    if (key !== undefined && !isOfBinance(path)) proof = signedBy(key, method, url, body);
    return this.app.inject({
      method: method as "GET",
      url,
      headers: { ...proof, ...own, ...sent.headers },
      remoteAddress: `10.${(nth >> 16) & 255}.${(nth >> 8) & 255}.${nth & 255}`,
      ...(body !== undefined && { payload: body }),
    });
  }

  async operate(command: string, fields: object): Promise<Readonly<Record<string, unknown>>> {
    return (await this.app.cluster.send({ principalId: 1, roles: Role.Operator }, command, fields)).body;
  }

  /** Adds a principal with one role. */
  async principal(role: string): Promise<number> {
    const principalId = ++this.#lastPrincipalId;
    await this.operate("access.create-principal", { principalId, roles: [role], name: role });
    return principalId;
  }

  makeKey(maker: ApiKey, fields: object): Promise<LightMyRequestResponse> {
    const headers = { "content-type": "application/json" };
    return this.send(
      { key: maker },
      { method: "POST", path: "/v1/keys", headers, body: JSON.stringify(fields) },
    );
  }

  async key(principalId: number, limits: object = {}): Promise<ApiKey> {
    const made = await this.makeKey(this.operator, { principalId, ...limits });
    const { keyId, secret } = made.json<{ keyId: string; secret: string }>();
    if (secret === undefined) throw new Error(made.body);
    return { key: keyId, secret };
  }

  /** Signs a principal in. @returns the browser's cookie */
  async session(principalId: number): Promise<string> {
    const identity = { kind: "mail", identity: `person-${principalId}@example.org` };
    const sessionId = newSessionId();
    await this.operate("access.link-identity", { principalId, ...identity });
    await this.app.cluster.send(GATEWAY, "access.begin-browser-session", {
      sessionId,
      lifetimeS: 3_600,
      ...identity,
    });
    const secret = openSecretBox(this.data).derive("browser sessions");
    let cookie = "";
    const reply = { server: this.app, header: (_name: string, line: string) => (cookie = line) };
    new SessionCookie({ name: "session", secret, lifetimeS: 3_600 }).write(
      { protocol: "https" },
      reply as unknown as FastifyReply,
      sessionId,
    );
    return cookie.split(";", 1)[0]!;
  }

  async stop(): Promise<void> {
    await this.node.stop();
    this.stripe.close();
  }
}
