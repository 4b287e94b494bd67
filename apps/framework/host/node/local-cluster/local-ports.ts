import { createServer } from "node:net";
import { DirectoryLock } from "@lockstep/cluster/log/disk/directory-lock";
import { DirectoryInUseError } from "@lockstep/cluster/log/log-errors";
import type { Application } from "../../application.ts";
import { givenWithout, startCommandOf } from "../options/command-lines.ts";
import { hostAndPort } from "../options/members.ts";
import { nodeDirectoriesIn, readAddresses } from "../node-addresses.ts";
import type { LocalClusterOptions } from "../options/options.ts";
import { titleOf } from "../brand.ts";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

/** Distance from a taken port to the proposed one: beyond the default ports of a cluster of five. */
const STEP = 200;
const PORT = { first: 10_000, last: 65_000 };

interface Place {
  readonly host: string;
  readonly port: number;
}

/** An option and the addresses that it leads to, with consecutive ports. */
type Places = readonly (readonly [option: string, places: readonly Place[]])[];

/**
 * Checks that the nodes of a local cluster can listen, before any of them is started.
 *
 * @throws AlreadyRunningError when they run already, and PortTakenError with a command that uses other ports
 */
export function checkPorts(
  application: Application,
  { data, members }: Pick<LocalClusterOptions, "data" | "members">,
): Promise<void> {
  return checkPlaces(application, data, [
    ["--port", members.map(({ gatewayUrl }) => placeOfUrl(gatewayUrl!))],
    ["--client-port", members.map(({ clientAddress }) => hostAndPort(clientAddress))],
    ["--peer-port", members.map(({ peerAddress }) => hostAndPort(peerAddress))],
  ]);
}

/** Checks other addresses in the same way. @param data directory of nodes that may be running already */
export async function checkPlaces(application: Application, data: string, all: Places): Promise<void> {
  const used = new Set(all.flatMap(([, places]) => places.map(({ port }) => port)));
  const taken: number[] = [];
  const instead = new Map<string, number>();
  for (const [option, places] of all) {
    const port = await firstTaken(places);
    if (port === undefined) continue;
    taken.push(port);
    instead.set(option, await firstFree(places, used));
  }
  if (taken.length === 0) return;
  await checkNoneRuns(application, data);
  const options = [...givenWithout([...instead.keys()]), ...[...instead].flat()];
  throw new CodedError(
    "PORT_TAKEN",
    `another program listens on port ${taken[0]!}. Stop it, or run instead: ${startCommandOf(application, options.join(" "))}`,
  );
}

async function checkNoneRuns(application: Application, data: string): Promise<void> {
  for (const directory of nodeDirectoriesIn(data)) {
    try {
      await (await DirectoryLock.acquire(directory)).release();
    } catch (error) {
      if (!(error instanceof DirectoryInUseError)) throw error;
      const url = readAddresses(directory)?.url;
      const place = url === undefined ? "" : `, at ${url}/`;
      throw new CodedError(
        "ALREADY_RUNNING",
        `${titleOf(application)} is already running${place}, with its logs in ${data}`,
      );
    }
  }
}

function placeOfUrl(url: string): Place {
  const { hostname, port } = new URL(url);
  return hostAndPort(`${hostname}:${port || 80}`);
}

async function firstTaken(places: readonly Place[]): Promise<number | undefined> {
  for (const place of places) {
    if ((await listenError(place)) === "EADDRINUSE") return place.port; // The node reports other errors.
  }
  return undefined;
}

/** Finds the first run of as many free ports and adds them to `used`. */
async function firstFree([{ host, port }, ...others]: readonly Place[], used: Set<number>): Promise<number> {
  for (let first = port + STEP; ; first += STEP) {
    if (first > PORT.last) first = PORT.first;
    const row = [first, ...others.map((_, at) => first + at + 1)];
    const errors = await Promise.all(row.map((each) => listenError({ host, port: each })));
    if (row.some((each) => used.has(each)) || errors.some((error) => error !== undefined)) continue;
    for (const each of row) used.add(each);
    return first;
  }
}

/** @returns the system's error code; undefined if the port is free */
function listenError({ host, port }: Place): Promise<string | undefined> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once("error", ({ code }: NodeJS.ErrnoException) => resolve(code));
    server.listen(port, host, () => server.close(() => resolve(undefined)));
  });
}
