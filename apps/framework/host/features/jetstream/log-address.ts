import type { Application } from "../../application.ts";
import { type NatsAddress, parseNatsAddress } from "../nats-address.ts";

/** A log on NATS servers: `nats://user:password@host:4222,host:4222/name`. */
export interface LogAddress extends NatsAddress {
  /** Prefix of the names of the JetStream stream, the lease's bucket and the snapshots' bucket. */
  readonly name: string;
}

const EXPECTED =
  "it takes the NATS servers of the log, and its name if they hold several: nats://host:4222 or nats://a:4222,b:4222/name";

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
  const address = parseNatsAddress(text, EXPECTED);
  return { ...address, name: address.name || defaultName };
}
