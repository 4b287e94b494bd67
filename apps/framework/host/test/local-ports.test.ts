import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DirectoryLock } from "@lockstep/cluster/log/disk/directory-lock";
import { firstOfFreePorts } from "@lockstep/test-kit/processes/node-network";
import { expect, onTestFinished, test, vi } from "vitest";
import type { Application } from "../application.ts";
import { startLocalCluster } from "../node/local-cluster/local-cluster.ts";
import { localMembers } from "../node/options/members.ts";

const application = { name: "exchange", startCommand: "npm start" } as Application;

test("a port that is taken is named before anything is started, with the command that works", async () => {
  const other = createServer();
  await new Promise<void>((resolve) => other.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void other.close());
  const { port: taken } = other.address() as AddressInfo;
  const [client, peer] = await firstOfFreePorts(2, 3);
  const members = localMembers(3, "127.0.0.1", { gateway: taken, client: client!, peer: peer! });
  const data = join(tmpdir(), `never-made-${taken}`);
  const print = vi.spyOn(console, "log");
  onTestFinished(() => print.mockRestore());

  const options = { data, members, demo: true, production: false, nodeArguments: [] };
  await expect(startLocalCluster(application, options)).rejects.toMatchObject({
    code: "PORT_TAKEN",
    message: expect.stringMatching(
      new RegExp(`^another program listens on port ${taken}\\. .*: npm start -- .*--port \\d+$`),
    ),
  });
  expect(print).not.toHaveBeenCalled();

  // When a port belongs to a running node in this directory, the cluster is running already.
  const node = join(mkdtempSync(join(tmpdir(), "running-")), "node-1");
  mkdirSync(node);
  const lock = await DirectoryLock.acquire(node);
  onTestFinished(async () => {
    await lock.release();
    rmSync(join(node, ".."), { recursive: true });
  });
  const second = startLocalCluster(application, { ...options, data: join(node, "..") });
  await expect(second).rejects.toMatchObject({ code: "ALREADY_RUNNING" });
});
