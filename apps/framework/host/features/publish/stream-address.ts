/** Address of the stream for published events: `nats://user:password@host:4222/stream`. */
export interface StreamAddress {
  /** `host:port`. */
  readonly server: string;
  readonly isTls: boolean;
  /** Name of the JetStream stream, and prefix of its subjects. */
  readonly stream: string;
  readonly user?: string;
  readonly password?: string;
}

const DEFAULT_STREAM = "lockstep";
const DEFAULT_PORT = 4222;
const EXPECTED = "it takes a NATS server and a stream, such as nats://127.0.0.1:4222/lockstep";

/** @throws RangeError */
export function parseStreamAddress(text: string): StreamAddress {
  if (!URL.canParse(text)) throw new RangeError(EXPECTED);
  const { protocol, hostname, port, pathname, username, password } = new URL(text);
  const stream = decodeURIComponent(pathname.replace(/^\//, "")) || DEFAULT_STREAM;
  const isNats = protocol === "nats:" || protocol === "tls:";
  if (!isNats || hostname === "" || !/^[A-Za-z0-9_-]{1,64}$/.test(stream)) throw new RangeError(EXPECTED);
  return {
    server: `${hostname}:${port === "" ? DEFAULT_PORT : port}`,
    isTls: protocol === "tls:",
    stream,
    ...(username === "" ? {} : { user: decodeURIComponent(username) }),
    ...(password === "" ? {} : { password: decodeURIComponent(password) }),
  };
}
