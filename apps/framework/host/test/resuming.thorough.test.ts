import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { command } from "@lockstep/test-kit/processes/node-request";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { expect, onTestFinished, test } from "vitest";
import type { Application } from "../application.ts";
import { openWebSocket, startNodeInProcess } from "./node-in-process.ts";

/** Threads import the service, so it is a file that imports compiled code. */
const SOURCE = `import { defineService, u32, utf8 } from "${new URL("../dist/service.js", import.meta.url).href}";
const fields = { principalId: u32("a guest"), room: utf8(9, "a room") };
export const application = defineService({
  name: "desk", module: import.meta.url, doc: "A desk.", state: {},
  commands: { Ring: { fields, handle(given, { publish }) { for (const name of ["Rang", "Told", "Lit"]) publish(name, given); } } },
  events: { Rang: { fields }, Told: { fields, private: true }, Lit: { fields, channel: "room" } },
  channels: { room: { doc: "One room.", key: "room" } },
});`;

test("subscribers of public, private and keyed events resume after a snapshot and a restart", async () => {
  const file = join(makeDirectory(), "desk.mjs");
  writeFileSync(file, SOURCE);
  const { application } = (await import(pathToFileURL(file).href)) as { application: Application };
  const data = makeDirectory();
  const first = await startNodeInProcess(application, { data });
  for (const [principalId, room] of [
    [7, "a"],
    [8, "b"],
    [7, "b"],
  ]) {
    await command(first.url, "desk/ring", { principalId, room });
  }
  const admin = first.node.connect({ owner: { principalId: 0, roles: 0 } });
  await admin.ask({ ask: "snapshot" }, "leader", 60_000); // The answer waits for a thread of low priority.
  await expect.poll(() => first.node.status().snapshot).toBeDefined();
  admin.stop();
  await first.stop();

  const second = await startNodeInProcess(application, { data });
  onTestFinished(() => second.stop());
  const streams = [
    [{ channel: "desk.events" }, ["7 a", "8 b", "7 b"]],
    [{ channel: "desk.inbox", key: "7" }, ["7 a", "7 b"]],
    [{ channel: "desk.room", key: "b" }, ["8 b", "7 b"]],
  ] as const;
  for (const [stream, expected] of streams) {
    const client = await openWebSocket(second);
    client.send({ id: 1, subscribe: { ...stream, from: "1.0" } });
    const heard = (): string[] =>
      client.received.flatMap(({ body }) => {
        const event = body as { principalId: number; room: string } | undefined;
        return event === undefined ? [] : `${event.principalId} ${event.room}`;
      });
    await expect.poll(heard).toEqual(expected);
    client.webSocket.close();
  }
});
