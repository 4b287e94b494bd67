import { once } from "node:events";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test, vi } from "vitest";
import { S3Store } from "../features/backup/s3-store.ts";

type Answer = (response: ServerResponse) => unknown;

const ok =
  (body: string): Answer =>
  (response) =>
    response.end(body);
const failure =
  (status: number, code: string): Answer =>
  (response) =>
    response.writeHead(status).end(`<Error><Code>${code}</Code><Message>no</Message></Error>`);

/** Opens a store on a server that gives these answers, which S3 documents and a healthy server does not give. */
async function scripted(...answers: Answer[]): Promise<{ store: S3Store; patient: S3Store; urls: string[] }> {
  const variables = {
    AWS_ACCESS_KEY_ID: "id",
    AWS_SECRET_ACCESS_KEY: "secret",
    AWS_PROFILE: "",
    AWS_EC2_METADATA_DISABLED: "true",
  };
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  const urls: string[] = [];
  const server = createServer((request, response) => void answers[urls.push(request.url!) - 1](response));
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => {
    vi.unstubAllEnvs();
    server.close().closeAllConnections();
  });
  const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const address = { bucket: "bucket", prefix: "a/", endpoint, region: undefined };
  return { store: new S3Store(address), patient: new S3Store(address, () => {}), urls };
}

test("a list goes on after a short or empty page", async () => {
  const page = (key: string, token: string): Answer =>
    ok(
      `<ListBucketResult>${key && `<Contents><Key>${key}</Key></Contents>`}<IsTruncated>${token !== ""}</IsTruncated><NextContinuationToken>${token}</NextContinuationToken></ListBucketResult>`,
    );
  const { store, urls } = await scripted(page("a/log/1", "one"), page("", "two"), page("a/log/2", ""));
  expect(await store.list("log/")).toEqual(["log/1", "log/2"]);
  expect(urls[2]).toMatch(/continuation-token=two.*max-keys=1000/);
});

test("a server's error is retried, and a conflict is neither a success nor an existing object", async () => {
  const { store } = await scripted(
    failure(500, "InternalError"),
    ok(""),
    failure(409, "ConditionalRequestConflict"),
  );
  expect(await store.create("one", new Uint8Array(1))).toBe(true);
  await expect(store.create("two", new Uint8Array(1))).rejects.toThrow("409 ConditionalRequestConflict");
});

test("a download that breaks off is repeated", async () => {
  const cut: Answer = (response) =>
    response.writeHead(200, { "content-length": 5 }).write("wh", () => response.destroy());
  const { store } = await scripted(cut, ok("whole"));
  expect(await store.get("one")).toHaveLength(5);
});

test("a missing bucket and a denied read do not pass for a missing object", async () => {
  const { store } = await scripted(failure(404, "NoSuchBucket"), failure(403, "AccessDenied"));
  await expect(store.get("one")).rejects.toThrow("s3://bucket/a/: 404 NoSuchBucket");
  await expect(store.get("one")).rejects.toThrow("403 AccessDenied");
});

test("a restore outlasts the client's own retries, but does not wait after a refusal", async () => {
  const outage = [failure(500, "InternalError"), failure(502, "BadGateway"), failure(503, "SlowDown")];
  const { patient } = await scripted(...outage, ok("whole"), failure(403, "AccessDenied"));
  expect(await patient.get("one")).toHaveLength(5);
  await expect(patient.list("log/")).rejects.toThrow("403 AccessDenied");
});

test("every write has the checksum that Object Lock requires", async () => {
  const checksums: unknown[] = [];
  const noting: Answer = (response) => checksums.push(response.end().req.headers["content-md5"]);
  const { store } = await scripted(noting, noting);
  await store.put("one", Buffer.from("abc"));
  await store.create("two", Buffer.from("abc"));
  expect(checksums).toEqual(Array(2).fill("kAFQmDzST7DWlj99KOF/cg=="));
});
