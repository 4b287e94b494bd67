import { createServer, type Server } from "node:net";

/**
 * Range of the ports given out. It is below the ports that systems give to connections and to programs that ask for any
 * port, and above the fixed ones with which released data is checked.
 */
const PORT = { min: 12_500, max: 32_000 };
/**
 * Ports in a block. Each process gives out a block of its own, and listens on the first port for its whole life, as a
 * claim.
 */
const BLOCK_PORTS = 250;

let block: Promise<number> | undefined;
let given = 0;

/**
 * Finds free ports of the loopback address, for clusters whose addresses are known before they start. Another process
 * that uses this function does not get them meanwhile, and this one gets them again only after all others of its block.
 */
export async function freePorts(count: number): Promise<number[]> {
  const ports: number[] = [];
  while (ports.length < count) ports.push(await freePortsInRow(1));
  return ports;
}

/** Finds free ports that follow each other, like `freePorts`. @returns the first */
export async function freePortsInRow(count: number): Promise<number> {
  block ??= claimBlock();
  const firstOfBlock = await block;
  for (;;) {
    const left = BLOCK_PORTS - 1 - (given % (BLOCK_PORTS - 1));
    if (left < count) given += left; // The last port of the block has none after it.
    const first = firstOfBlock + 1 + (given % (BLOCK_PORTS - 1));
    given += count;
    const areFree = await Promise.all(Array.from({ length: count }, (_, at) => isFree(first + at)));
    if (!areFree.includes(false)) return first;
  }
}

async function isFree(port: number): Promise<boolean> {
  const server = await listenOn(port);
  if (server === undefined) return false;
  await new Promise((resolve) => server.close(resolve));
  return true;
}

async function claimBlock(): Promise<number> {
  const blocks = (PORT.max - PORT.min) / BLOCK_PORTS;
  for (;;) {
    const first = PORT.min + BLOCK_PORTS * Math.floor(Math.random() * blocks);
    const claim = await listenOn(first);
    if (claim === undefined) continue;
    claim.unref();
    return first;
  }
}

/** Listens on the port; `undefined` when it is taken. */
function listenOn(port: number): Promise<Server | undefined> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy());
    server.once("error", () => resolve(undefined)); // The caller tries other ports.
    server.listen(port, "127.0.0.1", () => resolve(server));
  });
}
