import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { afterEach, expect, test } from "vitest";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { lockstep, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";

const sockets: Socket[] = [];
afterEach(async () => {
  for (const socket of sockets.splice(0)) socket.destroy();
  await stopProcesses();
});

test("silent connections do not take the files that the log needs, and make room for clients again", async () => {
  const node = await NodeProcess.start({ args: ["--no-demo"], openFilesMax: 1_024 });
  const [host, port] = node.address.split(":");
  for (let nth = 0; nth < 1_100; nth++) {
    const socket = connect(Number(port), host);
    socket.on("error", () => {}); // Above its limit the node closes connections.
    sockets.push(socket);
    if (nth % 100 === 0) await once(socket, "connect");
  }
  const asset = await node.command("accounts/create-asset", { code: "USD", decimals: 2 });
  expect(asset).toMatchObject({ status: 200 });
  await until(async () => (await lockstep("status", ...node.native)).code === 0, "the native port answers");
  expect(await node.terminate()).toMatchObject({ code: 0, stderr: "" });
});
