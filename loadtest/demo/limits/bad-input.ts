import { request } from "node:http";
import { connect } from "node:net";
import { text } from "node:stream/consumers";
import type { DeclaredRoute } from "@lockstep/gateway/access/route-access";
import { defaultLimits } from "@lockstep/gateway/limits";
import { WebSocket } from "ws";
import { ANSWER_MS_MAX, OPERATOR } from "./every-request.ts";
import { isFailure, pathOf, type Surface } from "./surface.ts";
import type { Trial } from "./trial.ts";

/** As much as the route for bank statements takes, which has the highest limit. */
const LARGEST_BYTES = 13_000_000;
const STRANGER = {};

const deep = (bytes: number): Buffer =>
  Buffer.from(`${"[".repeat(bytes / 2 - 2)}1.5${"]".repeat(bytes / 2 - 2)}`);
const wide = (bytes: number): Buffer => Buffer.from(`[${"{},".repeat(bytes / 3 - 2)}{}]`);

/** Sends JSON that costs most to parse, at each limit and beyond, to every route and socket, with a key and without. */
export async function sendBadInput(trial: Trial, url: string, { routes }: Surface): Promise<void> {
  const { bodyBytesMax, frameBytesMax } = defaultLimits;
  const bodies = [8_192, bodyBytesMax, LARGEST_BYTES].flatMap((bytes) => [deep(bytes), wide(bytes)]);
  const frames = [2_048, frameBytesMax, LARGEST_BYTES].flatMap((bytes) => [deep(bytes), wide(bytes)]);
  for (const route of routes) {
    for (const headers of [STRANGER, OPERATOR]) {
      const name = `bad input ${headers === STRANGER ? "without" : "with"} a key: ${route.method} ${route.url}`;
      await trial.step(name, async () => {
        if (route.method === "GET") {
          return sendFrames(url.replace("http", "ws") + pathOf(route), headers, frames);
        }
        for (const body of bodies) await sendBody(url, route, headers, body);
      });
    }
  }
}

/** Sends bytes of no protocol to a TCP port, which must hang up. */
export function sendBadBytes(trial: Trial, name: string, address: string): Promise<void> {
  const { hostname, port } = new URL(`tcp://${address}`);
  return trial.step(
    `bad input: the ${name} port`,
    () =>
      new Promise((resolve, reject) => {
        const socket = connect(Number(port), hostname).resume().on("close", resolve);
        socket.on("error", (error) => isHangUp(error) || reject(error));
        socket.setTimeout(ANSWER_MS_MAX, () => socket.destroy(new Error("the connection stays open")));
        socket.write(deep(LARGEST_BYTES));
      }),
  );
}

function sendBody(url: string, route: DeclaredRoute, key: object, body: Buffer): Promise<void> {
  return new Promise((resolve, reject) => {
    const headers = { ...key, "content-type": "application/json" };
    const signal = AbortSignal.timeout(ANSWER_MS_MAX);
    const sent = request(url + pathOf(route), { method: route.method, headers, signal, agent: false });
    sent.on("error", (error) => (isHangUp(error) ? resolve() : reject(error)));
    sent.on("response", ({ statusCode = 0 }) => {
      if (statusCode >= 500) reject(new Error(`status ${statusCode} for ${body.length} bytes`));
      else resolve();
      sent.destroy();
    });
    sent.end(body);
  });
}

/** Tries each frame as text and as binary data, on a new connection. Does nothing if the route takes no WebSockets. */
async function sendFrames(
  url: string,
  headers: Record<string, string>,
  frames: readonly Buffer[],
): Promise<void> {
  for (const frame of frames) {
    for (const binary of [false, true]) {
      const isSocket = await new Promise<boolean>((resolve, reject) => {
        const protocols = binary && url.endsWith("/v1/ws") ? ["lockstep.sbe.v1"] : [];
        const socket = new WebSocket(url, protocols, { headers, handshakeTimeout: ANSWER_MS_MAX });
        let hasOpened = false;
        socket.on("open", () => {
          hasOpened = true;
          socket.send(frame, { binary });
          socket.close(); // The node reads the frame before this one.
        });
        socket.on("error", (error) => isHangUp(error) || reject(error));
        // A page that takes no WebSockets may answer as it does any GET.
        socket.on("unexpected-response", (sent, response) => {
          if (!isFailure(url, response.statusCode!)) {
            sent.destroy();
            return resolve(false);
          }
          void text(response).then((body) => {
            if (body.includes("HISTORY_BEHIND")) resolve(false);
            else reject(new Error(`status ${response.statusCode}: ${body.slice(0, 300)}`));
          }, reject);
        });
        socket.on("close", (code) =>
          code === 1011 ? reject(new Error("closed with 1011")) : resolve(hasOpened),
        );
      });
      if (!isSocket) return;
    }
  }
}

/** A node may refuse the rest of the input. Whether it still runs is checked after each step. */
function isHangUp({ code }: NodeJS.ErrnoException): boolean {
  return code === "EPIPE" || code === "ECONNRESET";
}
