import Binance from "node-binance-api";

const http = process.env.LOCKSTEP_URL ?? "http://127.0.0.1:8080";
const ws = http.replace("http", "ws");

export const client = new Binance({
  APIKEY: process.env.KEY ?? "dev",
  APISECRET: process.env.SECRET ?? "any",
  urls: {
    base: `${http}/api/`,
    sapi: `${http}/sapi/`,
    stream: `${ws}/ws/`,
    combineStream: `${ws}/stream?streams=`,
  },
});
client.wsApi = `${ws}/ws-api/v3`; // The library has no option for this address.
