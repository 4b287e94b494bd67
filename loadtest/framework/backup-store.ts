import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer, request as httpRequest } from "node:http";
import type { AddressInfo } from "node:net";
import { S3_ENVIRONMENT, S3Server, seaweedMissing } from "@lockstep/test-kit/processes/s3-server";

/** Starts SeaweedFS, and gives all later processes its credentials and a backup key. */
export function startStore(): Promise<S3Server> {
  if (seaweedMissing !== undefined) throw new Error(seaweedMissing);
  Object.assign(process.env, S3_ENVIRONMENT, { LOCKSTEP_BACKUP_KEY: randomBytes(32).toString("hex") });
  return S3Server.start();
}

export interface StoreProxy {
  condition: "good" | "resets" | "hangs" | "answers 503" | "loses answers";
  /** Requests so far, by method. */
  counts: Record<string, number>;
  urlOf(prefix: string): string;
}

/** Stands between nodes and store, to count and to break requests. It ends with this process. */
export async function startProxy(store: S3Server): Promise<StoreProxy> {
  const server = createServer((request, response) => {
    const { method = "", url: path = "", headers } = request;
    const { condition, counts } = proxy;
    const kind = path.includes("list-type=") ? "LIST" : method;
    counts[kind] = (counts[kind] ?? 0) + 1;
    if (condition === "hangs") return;
    if (condition === "resets") return void response.destroy();
    if (condition === "answers 503") {
      return void response.writeHead(503).end("<Error><Code>SlowDown</Code></Error>");
    }
    const passed = httpRequest({ host: "127.0.0.1", port: store.port, method, path, headers }, (answer) => {
      if (condition === "loses answers") answer.resume().on("end", () => response.destroy());
      else answer.pipe(response.writeHead(answer.statusCode!, answer.headers));
    });
    request.on("error", (error) => passed.destroy(error));
    request.pipe(passed.on("error", (error) => response.destroy(error)));
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  const { port } = server.address() as AddressInfo;
  const proxy: StoreProxy = {
    condition: "good",
    counts: {},
    urlOf: (prefix) => store.urlOf(prefix).replace(/\d+$/, `${port}`),
  };
  return proxy;
}
