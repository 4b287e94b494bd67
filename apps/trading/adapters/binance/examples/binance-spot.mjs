import { Spot } from "@binance/spot";

const http = process.env.LOCKSTEP_URL ?? "http://127.0.0.1:8080";
const ws = http.replace("http", "ws");
const keys = { apiKey: process.env.KEY ?? "dev", apiSecret: process.env.SECRET ?? "any" };

export const client = new Spot({
  // By itself the library waits for a second: less than it takes to replace a leader.
  configurationRestAPI: { ...keys, basePath: http, timeout: 10_000 },
  configurationWebsocketAPI: { ...keys, wsURL: `${ws}/ws-api/v3` },
  configurationWebsocketStreams: { wsURL: ws },
});
