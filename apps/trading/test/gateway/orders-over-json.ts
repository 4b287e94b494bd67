import { DEVELOPMENT_KEY, type TestGateway } from "../../../../gateway/test/test-gateway.ts";
import { connect, type Message } from "../../../../gateway/test/websocket-client.ts";
import type { ExchangeInMemory } from "../exchange-in-memory.ts";

/** Sends a command or query of the exchange. @returns its reply, rejection or error */
export type Ask = (name: string, fields: object, idempotencyKey?: string) => Promise<Message>;

export const TRANSPORTS = ["HTTP", "WebSocket"] as const;

export async function askOver(
  transport: (typeof TRANSPORTS)[number],
  exchange: ExchangeInMemory,
): Promise<Ask> {
  const { app } = exchange.gateway;
  const kindOf = (name: string): string =>
    app.cluster.catalog.requests.find((each) => each.service === "exchange" && each.name === name)!.kind;
  if (transport === "WebSocket") {
    await exchange.gateway.listen({ host: "127.0.0.1", port: 0 });
    const client = await connect(exchange as unknown as TestGateway);
    return async (name, body, idempotencyKey) => {
      const answer = await client.ask({ id: 1, [kindOf(name)]: `exchange.${name}`, body, idempotencyKey });
      return answer.reply ?? answer.rejection ?? answer.error;
    };
  }
  return async (name, fields, key) => {
    const headers = { "x-lockstep-key": DEVELOPMENT_KEY, ...(key && { "idempotency-key": key }) };
    const url = `/v1/exchange/${name}`;
    const response = await (kindOf(name) === "command"
      ? app.inject({ method: "POST", url, headers, payload: fields })
      : app.inject({ url, headers, query: fields as Record<string, string> }));
    return response.json<Message>();
  };
}
