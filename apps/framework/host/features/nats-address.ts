/** Servers and login of a NATS URL: `nats://user:password@a:4222,b:4222/name`. */
export interface NatsAddress {
  /** `host:port` of each. */
  readonly servers: readonly string[];
  readonly isTls: boolean;
  /** Without a password, this is a token, as in NATS's own tools, or a user who needs none. It may be secret. */
  readonly user?: string;
  readonly password?: string;
}

const DEFAULT_PORT = 4222;
const URL_PARTS = /^([a-z]+:\/\/)([^@/]*@)?([^/]*)(\/.*)?$/i;

/**
 * Parses a URL with one or more servers. Each may repeat the scheme, as in NATS's own tools; the first login counts.
 *
 * @param expected message of the error, which never quotes the URL
 * @returns with `name` empty if the URL has no path
 * @throws RangeError
 */
export function parseNatsAddress(text: string, expected: string): NatsAddress & { readonly name: string } {
  const advice = text.includes("@") ? ". In a login, percent-encode special characters: / is %2F" : "";
  const wrong = new RangeError(`${expected}${advice}`);
  const given = text.trim();
  const scheme = given.slice(0, given.indexOf("://") + 3);
  const [, , login = "", hosts = "", path = ""] = URL_PARTS.exec(given.replaceAll(`,${scheme}`, ",")) ?? [];
  try {
    const urls = hosts.split(",").map((host) => new URL(`${scheme}${login}${host.trim()}${path}`));
    const { protocol, pathname, username, password } = urls[0]!;
    const name = decodeURIComponent(pathname.slice(1));
    // After a `?` or `#` in the login, its beginning would count as the host, and be printed.
    const hasHosts = urls.every(({ hostname, search, hash }) => hostname && !(search + hash).includes("@"));
    if (!["nats:", "tls:"].includes(protocol) || !hasHosts || !/^[\w-]{0,64}$/.test(name)) throw wrong;
    return {
      servers: urls.map(({ hostname, port }) => `${hostname}:${port || DEFAULT_PORT}`),
      isTls: protocol === "tls:",
      name,
      ...(username === "" ? {} : { user: decodeURIComponent(username) }),
      ...(password === "" ? {} : { password: decodeURIComponent(password) }),
    };
  } catch {
    throw wrong; // The error of `URL` quotes its input.
  }
}
