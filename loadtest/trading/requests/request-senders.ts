import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { signRequest } from "@lockstep/gateway/access/request-signature";
import { WebSocket } from "ws";
import { HttpConnection, type HttpRequest } from "./http-connection.ts";
import type { Call, RequestRow } from "./request-rows.ts";
import type { Stage } from "./request-stage.ts";

/** Requests of one row that are measured together. */
export interface Burst {
  readonly row: RequestRow;
  readonly call: Call;
  readonly stage: Stage;
  readonly url: string;
  /** A multiple of `BATCH_COMMANDS`. */
  readonly count: number;
  /** Makes the fields of the next request. */
  readonly next: () => object;
  /** Takes the JSON text of each answer. */
  readonly onAnswer: (text: string) => void;
}

export const CONNECTIONS = 64;
/** Commands in flight on a WebSocket. */
export const WINDOW = 500;
export const BATCH_COMMANDS = 100;

/** Each sends a burst in a closed loop, and returns when it is answered. */
export const senders: Readonly<Record<RequestRow["transport"], (burst: Burst) => Promise<void>>> = {
  http: overHttp,
  cluster: overHttp,
  ws: (burst) => overSocket(burst, 1),
  batch: (burst) => overSocket(burst, BATCH_COMMANDS),
  client: throughLibrary,
};

async function overHttp(burst: Burst): Promise<void> {
  const { call, stage, url, count, onAnswer } = burst;
  const connections = (stage.connections.get(url) ?? []).filter(({ socket }) => socket.writable);
  while (connections.length < CONNECTIONS) connections.push(new HttpConnection(url));
  stage.connections.set(url, connections);
  let sent = 0;
  const task = async (connection: HttpConnection): Promise<void> => {
    while (sent++ < count) onAnswer(await connection.send(call.method, httpRequestOf(burst)));
  };
  await Promise.all(connections.map(task));
}

let lastClientOrderId = 0;

function httpRequestOf({ row, call, stage, next }: Burst): HttpRequest {
  const { key, secret } = stage.credentials;
  const fields = next();
  const query = (): string => new URLSearchParams(fields as Record<string, string>).toString();
  if (row.form === "binance") return { path: `${call.path}?${query()}`, headers: { "x-mbx-apikey": key } };
  const route = `/v1/${call.path.replace(".", "/")}`;
  if (call.method === "GET") return { path: `${route}?${query()}`, headers: { "x-lockstep-key": key } };

  const path = row.transport === "cluster" ? `${route}?forward=true` : route;
  const headers: Record<string, string> = { "x-lockstep-key": key, "content-type": "application/json" };
  if (row.variant === "idempotent") headers["idempotency-key"] = randomUUID();
  if (secret === undefined) return { path, headers, body: JSON.stringify(fields) };

  // A signature is accepted once, so the orders of one millisecond must differ.
  const body = JSON.stringify({ ...fields, clientOrderId: `${++lastClientOrderId}` });
  const timestamp = `${Date.now()}`;
  const signed = { method: call.method, path, idempotencyKey: "", body };
  headers["x-lockstep-timestamp"] = timestamp;
  headers["x-lockstep-signature"] = signRequest(Buffer.from(secret), timestamp, signed);
  return { path, headers, body };
}

async function overSocket(
  { call, stage, url, count, next, onAnswer }: Burst,
  commandsPerFrame: number,
): Promise<void> {
  const headers = { "x-lockstep-key": stage.credentials.key };
  const socket = new WebSocket(`${url.replace("http", "ws")}/v1/ws`, { headers });
  await once(socket, "open");
  let [sent, answered] = [0, 0];
  const command = (): object => ({ id: ++sent, command: call.path, body: next() });
  const fillWindow = (): void => {
    while (sent + commandsPerFrame <= Math.min(count, answered + WINDOW)) {
      socket.send(
        JSON.stringify(
          commandsPerFrame === 1 ? command() : Array.from({ length: commandsPerFrame }, command),
        ),
      );
    }
  };
  socket.on("message", (data: Buffer) => {
    const text = data.toString();
    const messages = text.startsWith("[")
      ? (JSON.parse(text) as object[]).map((each) => JSON.stringify(each))
      : [text];
    for (const message of messages.filter((each) => !each.includes('"type":"heartbeat"'))) {
      onAnswer(message);
      answered++;
    }
    if (answered < count) fillWindow();
    else socket.close();
  });
  fillWindow();
  await once(socket, "close");
}

async function throughLibrary({ row, call, stage, count, next, onAnswer }: Burst): Promise<void> {
  const client = row.form === "decimals" ? stage.library.inDecimals(stage.client) : stage.client;
  let sent = 0;
  const task = async (): Promise<void> => {
    while (sent++ < count) onAnswer(JSON.stringify(await client.command(call.path, next())));
  };
  await Promise.all(Array.from({ length: WINDOW }, task));
}
