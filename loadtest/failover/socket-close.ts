import { once } from "node:events";
import { connect } from "node:net";

/**
 * Connects to a process that is about to be killed. The system closes the sockets of a process only after it has freed the
 * memory, and no other process can know of the death before.
 *
 * @param address `host:port`
 * @returns the time at which the connection closes, on the clock of `performance.now`
 */
export async function watchSocket(address: string): Promise<{ readonly closedAtMs: Promise<number> }> {
  const { hostname, port } = new URL(`tcp://${address}`);
  const socket = connect(Number(port), hostname).resume();
  await once(socket, "connect");
  socket.on("error", () => {}); // `close` follows.
  return { closedAtMs: new Promise((resolve) => socket.once("close", () => resolve(performance.now()))) };
}
