import { signRequest } from "@lockstep/gateway/access/request-signature";
import type { Application } from "../application.ts";
import type { ApplicationNode } from "../application-node.ts";
import type { NodeOptions } from "../node/options/options.ts";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { DEVELOPMENT_KEY, startNodeInProcess } from "./node-in-process.ts";

export const PUBLIC_URL = "https://tickets.theatre.example";

export interface ApiKey {
  readonly key: string;
  readonly secret: string;
}

/** Makes the data of a node with the demo, and a key of its operator, principal 1. */
export async function demoData(
  application: Application,
): Promise<{ readonly data: string; readonly operator: ApiKey }> {
  const data = makeDirectory();
  const node = await startNodeInProcess(application, { data });
  const headers = { "x-lockstep-key": DEVELOPMENT_KEY };
  const made = await node.gateway.app.inject({
    method: "POST",
    url: "/v1/keys",
    headers,
    payload: { principalId: 1 },
  });
  await node.stop();
  const { keyId, secret } = made.json<{ keyId: string; secret: string }>();
  return { data, operator: { key: keyId, secret } };
}

/** Starts a node in this process as it runs in public: with a site and a public URL, on the demo's data. */
export async function startPublicNode(
  application: Application,
  options: Partial<NodeOptions> = {},
): Promise<{ readonly node: ApplicationNode; readonly data: string; readonly operator: ApiKey }> {
  const { data, operator } = await demoData(application);
  const node = await startNodeInProcess(application, {
    publicUrl: PUBLIC_URL,
    site: makeDirectory(),
    data,
    ...options,
  });
  return { node, data, operator };
}

let requestCount = 0;

/** Returns the headers of a signed request. Equal requests get different signatures. */
export function signedBy(
  { key, secret }: ApiKey,
  method: string,
  path: string,
  body: string | Buffer = "",
): Record<string, string> {
  const idempotencyKey = `request-${requestCount++}`;
  const timestamp = String(Date.now());
  return {
    "idempotency-key": idempotencyKey,
    "x-lockstep-key": key,
    "x-lockstep-timestamp": timestamp,
    "x-lockstep-signature": signRequest(Buffer.from(secret), timestamp, {
      method,
      path,
      idempotencyKey,
      body,
    }),
  };
}
