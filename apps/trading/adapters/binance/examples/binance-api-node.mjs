import library from "binance-api-node";

const http = process.env.LOCKSTEP_URL ?? "http://127.0.0.1:8080";
const ws = http.replace("http", "ws");

export const client = library.default({
  apiKey: process.env.KEY ?? "dev",
  apiSecret: process.env.SECRET ?? "any",
  httpBase: http,
  wsBase: `${ws}/ws`,
  wsApi: `${ws}/ws-api/v3`,
});
