import { createHmac } from "node:crypto";
import type { Gateway } from "@lockstep/gateway/gateway";

// oxlint-disable-next-line typescript/no-explicit-any -- tests look into JSON of any form
export type Json = any;

export interface Answer {
  readonly status: number;
  readonly body: Json;
  readonly headers: Readonly<Record<string, unknown>>;
}

export interface ApiKey {
  readonly keyId: string;
  readonly secret: string;
}

type Values = Readonly<Record<string, string | number | undefined>>;

/** Sends requests as Binance's clients do. */
export class BinanceClient {
  readonly #gateway: Gateway;
  readonly #nowMs: () => number;

  constructor(gateway: Gateway, nowMs: () => number) {
    this.#gateway = gateway;
    this.#nowMs = nowMs;
  }

  get(path: string, values: Values = {}): Promise<Answer> {
    return this.send("GET", `${path}?${formOf(values)}`);
  }

  /** Sends a signed request such as `POST order`, with the parameters in the query string, as most clients do. */
  signed(key: ApiKey, request: string, values: Values = {}): Promise<Answer> {
    const [method, path] = request.split(" ") as [string, string];
    const text = formOf({ ...values, timestamp: this.#nowMs() });
    return this.send(method, `${path}?${text}&signature=${sign(key, text)}`, key.keyId);
  }

  async send(method: string, url: string, keyId?: string, body?: string): Promise<Answer> {
    const response = await this.#gateway.app.inject({
      method: method as "GET",
      url: url.startsWith("/") ? url : `/api/v3/${url}`,
      headers: {
        ...(keyId === undefined ? {} : { "x-mbx-apikey": keyId }),
        ...(body === undefined ? {} : { "content-type": "application/x-www-form-urlencoded" }),
      },
      ...(body === undefined ? {} : { payload: body }),
    });
    return { status: response.statusCode, body: response.json(), headers: response.headers };
  }
}

export const formOf = (values: Values): string =>
  Object.entries(values)
    .flatMap(([name, value]) => (value === undefined ? [] : [`${name}=${encodeURIComponent(value)}`]))
    .join("&");

export const sign = ({ secret }: ApiKey, text: string): string =>
  createHmac("sha256", secret).update(text).digest("hex");
