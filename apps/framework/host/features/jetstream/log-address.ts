import type { Application } from "../../application.ts";
import { parseStreamAddress, type StreamAddress } from "../publish/stream-address.ts";

/** A log on NATS servers: `nats://user:password@host:4222,host:4222/name`. */
export interface LogAddress extends Omit<StreamAddress, "server" | "stream"> {
  /** `host:port` of each. */
  readonly servers: readonly string[];
  /** Prefix of the names of the JetStream stream, the lease's bucket and the snapshots' bucket. */
  readonly name: string;
}

/** Default name of a log whose address has none. Clusters with different numbers have different logs. */
export function logNameOf({ name }: Pick<Application, "name">, clusterId: number): string {
  return clusterId === 1 ? name : `${name}-${clusterId}`;
}

/**
 * Parses `--log`.
 *
 * @param defaultName for an address without a name
 * @throws RangeError
 */
export function parseLogAddress(text: string, defaultName: string): LogAddress {
  const [, scheme = "", login = "", hosts = "", path = ""] =
    /^([a-z]+:\/\/)([^@/]*@)?([^/]*)(\/.*)?$/i.exec(text.trim()) ?? [];
  try {
    const each = hosts.split(",").map((host) => parseStreamAddress(`${scheme}${login}${host.trim()}${path}`));
    const { server: _server, stream, ...access } = each[0]!;
    const hasName = path.replace("/", "") !== "";
    return { ...access, servers: each.map(({ server }) => server), name: hasName ? stream : defaultName };
  } catch {
    throw new RangeError(
      "it takes the NATS servers of the log, and its name if they hold several: nats://host:4222 or nats://a:4222,b:4222/name",
    );
  }
}
