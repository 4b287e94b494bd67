import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { DEVELOPMENT_KEY } from "@lockstep/test-kit/processes/node-request";
import { lockstep, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, test } from "vitest";
import { WebSocket } from "ws";
import { application } from "../application.ts";

const FILES_MAX = 512;
const closers: (() => void)[] = [];
afterEach(async () => {
  for (const close of closers.splice(0)) close();
  await stopProcesses();
});

async function webSocket(url: string): Promise<WebSocket> {
  const socket = new WebSocket(url.replace("http", "ws"));
  closers.push(() => socket.terminate());
  await once(socket, "open");
  return socket.on("error", () => {}); // An eviction may reset it.
}

async function silent(address: string): Promise<Socket> {
  const [host, port] = address.split(":");
  const socket = connect(Number(port), host);
  closers.push(() => socket.destroy());
  await once(socket, "connect");
  return socket.on("error", () => {}); // An eviction may reset it.
}

async function statusOf(socket: WebSocket, method: string, params: object = {}): Promise<unknown> {
  socket.send(JSON.stringify({ id: 1, method, params }));
  const [data] = (await Promise.race([once(socket, "message"), once(socket, "close")])) as [Buffer | number];
  return (JSON.parse(String(data)) as { status?: number }).status;
}

test.each(["0", "1"])(
  "with %s gateway processes, a client without a key that leaks connections on every port locks nobody out",
  async (gateways) => {
    const args = ["--no-demo", "--gateways", gateways];
    const node = await NodeProcess.start({ application, args, openFilesMax: FILES_MAX });
    const logOn = async (): Promise<WebSocket> => {
      const socket = await webSocket(`${node.url}/ws-api/v3`);
      const params = { apiKey: DEVELOPMENT_KEY, timestamp: Date.now(), signature: "0" };
      expect(await statusOf(socket, "session.logon", params)).toBe(200);
      return socket;
    };
    const early = await logOn();
    for (const path of ["/stream", "/ws-api/v3", "/v1/ws"]) {
      for (let nth = 0; nth < FILES_MAX; nth++) await webSocket(node.url + path);
    }
    for (const address of [new URL(node.url).host, node.address]) {
      for (let nth = 0; nth < FILES_MAX; nth++) await silent(address);
    }

    expect((await fetch(`${node.url}/livez`)).status).toBe(200);
    expect(await lockstep("status", ...node.native)).toMatchObject({ code: 0 });
    await logOn();
    expect(early.readyState).toBe(WebSocket.OPEN);
    expect(await statusOf(early, "ping")).toBe(200);
    expect(node.output).not.toContain("EMFILE");
  },
);
