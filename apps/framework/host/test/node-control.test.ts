import type { FastifyRequest } from "fastify";
import { afterEach, expect, test } from "vitest";
import { NodeControl } from "../node/local-cluster/node-control.ts";
import type { NodeOptions } from "../node/options/options.ts";

const send = Object.getOwnPropertyDescriptor(process, "send");
afterEach(() => {
  if (send === undefined) delete process.send;
  else Object.defineProperty(process, "send", send);
});

const of = (options: Partial<NodeOptions>): NodeControl | undefined =>
  NodeControl.of({ production: false, host: "127.0.0.1", ...options } as NodeOptions);

test("nodes are stopped and started only by the process that started them, in development, on this machine", () => {
  const sent: unknown[] = [];
  process.send = (message: unknown) => sent.push(message) > 0;
  expect(of({ production: true })).toBeUndefined();
  expect(of({ host: "0.0.0.0" })).toBeUndefined();
  of({})!.send(2, "kill");
  expect(sent).toEqual([{ control: { nodeId: 2, action: "kill" } }]);
  delete process.send;
  expect(of({})).toBeUndefined();
});

const REFUSAL = "Nodes can be stopped and started only from their own machine";

test.each([
  ["127.0.0.1", "127.0.0.1", false],
  ["::ffff:127.0.0.1", "localhost", false],
  ["::1", "[::1]", false],
  ["192.168.1.7", "192.168.1.5", true],
  ["127.0.0.1", "rebound.example", true], // A name that resolves to this machine.
])("asked from %s as %s, it is refused: %s", (ip, hostname, isRefused) => {
  process.send = () => true;
  expect(refusalOf({ ip, hostname } as FastifyRequest).startsWith(REFUSAL)).toBe(isRefused);
});

function refusalOf(request: FastifyRequest): string {
  try {
    of({})!.check(request);
    return "";
  } catch (error) {
    return (error as Error).message;
  }
}
