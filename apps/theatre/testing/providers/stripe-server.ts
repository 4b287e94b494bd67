import { createHmac } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import type { Random } from "@lockstep/test-kit/drawing/random";
import { type Answer, refusal, StripeAccount, type StripeEvent } from "./stripe-account.ts";

export const STRIPE_KEY = "sk_test_lockstep";

export interface StripeWebhook {
  /** Returns the address of the next delivery, as a load balancer would. */
  readonly url: () => string;
  readonly secret: string;
}

interface Notice {
  readonly payload: string;
  readonly headers: Record<string, string>;
}

/** Stripe tries for three days. A simulation ends sooner, so its webhooks are given up sooner. */
const DELIVERIES_MAX = 3;

/**
 * Server that answers as Stripe does, with its errors and idempotent requests. Without `deliverTo` it sends no webhooks, and tests
 * deliver `noticeOf`.
 */
export class TestStripeServer extends StripeAccount {
  /** True to answer no request, as during an outage. */
  isDown = false;
  /** False to leave out the header `Idempotent-Replayed`. */
  marksReplays = true;
  /** While set, requests and webhooks fail in the ways that Stripe's documentation allows. */
  faults: Random | undefined;
  requestCount = 0;
  /** Answers by idempotency key; none while the request is being carried out. */
  readonly #answers = new Map<string, { readonly form: string; readonly atMs: number; answer?: Answer }>();
  readonly #server: Server = createServer((request, response) => void this.#serve(request, response));
  #isClosed = false;

  static async start(): Promise<TestStripeServer> {
    const stripe = new TestStripeServer();
    stripe.#server.listen(0, "127.0.0.1");
    await once(stripe.#server, "listening");
    return stripe;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  close(): void {
    this.#isClosed = true;
    this.#server.closeAllConnections();
    this.#server.close();
  }

  /**
   * Forgets idempotency keys, as Stripe does after a day.
   *
   * @param refundAgeMs keeps the keys of younger refunds: no client can be safe if they go between two tries of one request
   */
  forgetKeys(refundAgeMs = 0): void {
    for (const [key, { answer, form, atMs }] of this.#answers) {
      const isKept = form.startsWith("payment_intent=") && Date.now() - atMs < refundAgeMs;
      if (answer !== undefined && !isKept) this.#answers.delete(key);
    }
  }

  /** Sends all later events to a webhook. */
  deliverTo(webhook: StripeWebhook): void {
    this.onEvent = (event) => {
      if (this.#fails(0.2)) return; // All attempts meet an outage.
      void this.#deliver(event, webhook);
      if (this.#fails(0.2)) void this.#deliver(event, webhook);
    };
  }

  /** Writes a notice of the webhook, signed with this secret. */
  noticeOf(type: string, object: object, secret: string, sentMs: number = Date.now()): Notice {
    return signed({ id: this.idFor("evt"), object: "event", type, data: { object } }, secret, sentMs);
  }

  async #deliver(event: StripeEvent, { url, secret }: StripeWebhook): Promise<void> {
    await delay(this.#fails(0.4) ? this.faults!.below(8_000) : 20);
    for (let nth = 1; nth <= DELIVERIES_MAX && !this.#isClosed; nth++) {
      const { payload: body, headers } = signed(event, secret, Date.now());
      const signal = AbortSignal.timeout(10_000);
      // A node that cannot be reached is one more failed delivery.
      const answer = await fetch(url(), { method: "POST", headers, body, signal }).catch(() => undefined);
      await answer?.body?.cancel();
      if (answer?.ok === true) return void (event.pending_webhooks = 0);
      await delay(1_000 * 2 ** nth);
    }
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    this.requestCount++;
    // The client may go in the middle of its request.
    const form = await text(request).catch(() => undefined);
    if (form === undefined) return;
    const { status, body, isReplayed = false } = await this.#answer(request, form);
    if (this.#fails(0.05)) return void response.destroy();
    response.writeHead(status, {
      "content-type": "application/json",
      ...(isReplayed && { "idempotent-replayed": "true" }),
      "request-id": `req_${this.requestCount}`,
    });
    response.end(JSON.stringify(body));
  }

  async #answer(request: IncomingMessage, form: string): Promise<Answer & { readonly isReplayed?: boolean }> {
    // These come before the idempotency layer, so a repeat of a request that has worked may get them too.
    if (this.isDown || this.#fails(0.03)) return refusal(503, "api_error", "Try again later.");
    if (this.#fails(0.03)) return refusal(429, "invalid_request_error", "Too many requests.", "rate_limit");
    if (request.headers.authorization !== `Bearer ${STRIPE_KEY}` || this.#fails(0.01)) {
      return refusal(401, "invalid_request_error", "Invalid API Key provided");
    }
    const carryOut = (): Answer =>
      structuredClone(
        this.carryOut(request.method!, new URL(request.url!, "http://stripe"), new URLSearchParams(form)),
      );
    const key = request.headers["idempotency-key"] as string | undefined;
    if (key === undefined) return carryOut();
    const known = this.#answers.get(key);
    if (known !== undefined) {
      if (known.answer === undefined) {
        return refusal(409, "invalid_request_error", "The key is in use.", "idempotency_key_in_use");
      }
      if (known.form === form) return { ...known.answer, isReplayed: this.marksReplays };
      const message = "Keys for idempotent requests can only be used with the same parameters.";
      return refusal(400, "idempotency_error", message);
    }
    const atMs = Date.now();
    this.#answers.set(key, { form, atMs });
    if (this.#fails(0.1)) await delay(this.faults!.below(1_500));
    let answer: Answer;
    if (this.#fails(0.05)) {
      if (this.#fails(0.5)) carryOut(); // After a 500, the outcome is unknown.
      answer = refusal(500, "api_error", "An unknown error occurred.");
    } else answer = carryOut();
    this.#answers.set(key, { form, atMs, answer });
    return answer;
  }

  #fails(probability: number): boolean {
    return this.faults?.chance(probability) === true;
  }
}

function signed(event: object, secret: string, sentMs: number): Notice {
  const payload = JSON.stringify(event);
  const timestamp = Math.floor(sentMs / 1_000);
  const signature = createHmac("sha256", secret).update(`${timestamp}.${payload}`).digest("hex");
  const headers = {
    "content-type": "application/json",
    "stripe-signature": `t=${timestamp},v1=${signature}`,
  };
  return { payload, headers };
}
