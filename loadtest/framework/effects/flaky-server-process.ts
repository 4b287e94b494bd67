import { createServer } from "node:http";
import type { AddressInfo } from "node:net";

/* Process with a server that fails every third POST. GET answers what it has seen since the last GET. */
let requests = 0;
let accepted = 0;
const keys = new Set<unknown>();

const server = createServer((request, response) => {
  if (request.method === "GET") {
    response.end(JSON.stringify({ requests, keys: keys.size, repeated: accepted - keys.size }));
    [requests, accepted] = [0, 0];
    keys.clear();
  } else if (++requests % 3 === 0) {
    response.writeHead(503).end();
  } else {
    accepted++;
    keys.add(request.headers["idempotency-key"]);
    response.end();
  }
});
server.listen(0, "127.0.0.1", () =>
  console.log(`http://127.0.0.1:${(server.address() as AddressInfo).port} is ready`),
);
