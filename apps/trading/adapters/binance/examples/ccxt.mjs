import ccxt from "ccxt";

const http = process.env.LOCKSTEP_URL ?? "http://127.0.0.1:8080";
const ws = http.replace("http", "ws");

export const exchange = new ccxt.pro.binanceus({
  apiKey: process.env.KEY ?? "dev",
  secret: process.env.SECRET ?? "any",
  options: { fetchCurrencies: true },
  urls: {
    api: {
      public: `${http}/api/v3`,
      private: `${http}/api/v3`,
      sapi: `${http}/sapi/v1`,
      ws: { spot: `${ws}/stream/ws`, "ws-api": { spot: `${ws}/ws-api/v3` } },
    },
  },
});
await exchange.loadHttpProxyAgent(); // WebSockets without TLS need it.
