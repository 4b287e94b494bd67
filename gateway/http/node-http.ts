import type * as Http from "node:http";

/**
 * Node's HTTP module, for code that a node loads at its start. An `import` reads every export, and that loads
 * `WebSocket` with undici, HTTP/2 and TLS: a twentieth of the start.
 */
export const http: typeof Http = process.getBuiltinModule("node:http");
