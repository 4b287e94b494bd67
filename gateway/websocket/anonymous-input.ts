import type { Socket } from "node:net";
import type { WebSocket } from "@fastify/websocket";
import { type ClientSocket, CloseCode } from "./client-socket.ts";

/**
 * Closes a WebSocket as soon as an unfinished message exceeds `bytesMax`. The `ws` library has one limit for all connections,
 * and buffers up to that for a stranger too.
 *
 * @returns a function that lifts the bound
 */
export function boundUnfinishedMessage(
  webSocket: WebSocket,
  socket: Socket,
  client: ClientSocket,
  bytesMax: number,
): () => void {
  let bytes = 0;
  const onData = (chunk: Buffer): void => {
    // Without this chunk, which may end the message and hold further ones.
    if (bytes <= bytesMax) return void (bytes += chunk.length);
    client.close(CloseCode.TooLarge, "BODY_TOO_LARGE");
    webSocket.pause();
  };
  const onMessage = (): void => void (bytes = 0);
  const onControl = (payload: Buffer): void => {
    bytes = Math.max(0, bytes - payload.length - CONTROL_HEADER_BYTES);
  };
  socket.prependListener("data", onData);
  webSocket.on("message", onMessage).on("ping", onControl).on("pong", onControl);
  return () => {
    socket.off("data", onData);
    webSocket.off("message", onMessage).off("ping", onControl).off("pong", onControl);
  };
}

/** Header of a client's ping or pong, with its mask (RFC 6455, section 5.2). */
const CONTROL_HEADER_BYTES = 6;
