import { type NatsAddress, parseNatsAddress } from "../nats-address.ts";

/** Address of the stream for published events: `nats://user:password@host:4222,host:4222/stream`. */
export interface StreamAddress extends Omit<NatsAddress, "servers"> {
  /** `host:port` of the first server. */
  readonly server: string;
  readonly otherServers?: readonly string[];
  /** Name of the JetStream stream, and prefix of its subjects. */
  readonly stream: string;
}

const DEFAULT_STREAM = "lockstep";
const EXPECTED =
  "it takes NATS servers and a stream, such as nats://127.0.0.1:4222/lockstep, or postgres://user@host/database";

/** @throws RangeError */
export function parseStreamAddress(text: string): StreamAddress {
  const { servers, name, ...access } = parseNatsAddress(text, EXPECTED);
  const [server, ...otherServers] = servers;
  return {
    ...access,
    server: server!,
    ...(otherServers.length > 0 && { otherServers }),
    stream: name || DEFAULT_STREAM,
  };
}
