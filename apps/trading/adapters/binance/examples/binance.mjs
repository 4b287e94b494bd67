import { MainClient, WebsocketAPIClient, WebsocketClient } from "binance";

const http = process.env.LOCKSTEP_URL ?? "http://127.0.0.1:8080";
const ws = http.replace("http", "ws");
const keys = { api_key: process.env.KEY ?? "dev", api_secret: process.env.SECRET ?? "any" };

export const client = new MainClient({ ...keys, baseUrl: http });
export const streams = new WebsocketClient({ wsUrl: ws });
export const api = new WebsocketAPIClient({ ...keys, wsUrl: ws, attachEventListeners: false });
