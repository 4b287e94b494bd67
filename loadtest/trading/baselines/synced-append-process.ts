import { fdatasyncSync, fsyncSync, openSync, writeSync } from "node:fs";
import { type AddressInfo, createConnection, createServer, type Socket } from "node:net";
import { sayReady, stopOnSignal } from "../../bench/server-ready.ts";

/**
 * Process with the baseline of the latency load: it appends what it receives to a preallocated file, syncs it, and
 * acknowledges each byte with one byte. Given the ports of followers, it is their leader: it forwards the bytes first,
 * and acknowledges them when one follower has.
 */
const FILE_BYTES = 16 * 1_048_576;

const file = openSync(`synced-append-${process.pid}`, "w");
writeSync(file, new Uint8Array(FILE_BYTES));
fsyncSync(file);
let offset = 0;

let client: Socket | undefined;
let acknowledgedBytes = 0;

function acknowledge(throughBytes: number): void {
  if (throughBytes <= acknowledgedBytes) return;
  client!.write(Buffer.alloc(throughBytes - acknowledgedBytes));
  acknowledgedBytes = throughBytes;
}

function onError(error: NodeJS.ErrnoException): void {
  if (error.code !== "ECONNRESET" && error.code !== "EPIPE") throw error; // The others end first.
}

const followers = process.argv.slice(2).map((port) => {
  const follower = createConnection({ host: "127.0.0.1", port: Number(port), noDelay: true });
  return follower.on("data", () => acknowledge(follower.bytesRead)).on("error", onError);
});

const server = createServer({ noDelay: true }, (socket) => {
  client = socket.on("error", onError).on("data", (bytes: Buffer) => {
    for (const follower of followers) follower.write(bytes);
    if (offset + bytes.length > FILE_BYTES) offset = 0;
    offset += writeSync(file, bytes, 0, bytes.length, offset);
    fdatasyncSync(file);
    if (followers.length === 0) acknowledge(socket.bytesRead);
  });
});
server.listen(0, "127.0.0.1", () => sayReady({ port: `${(server.address() as AddressInfo).port}` }));
stopOnSignal(async () => server.close());
