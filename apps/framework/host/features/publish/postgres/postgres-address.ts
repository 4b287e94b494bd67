import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { isLoopback } from "@lockstep/gateway/http/loopback";

const EXPECTED =
  "it takes a URL with one host, such as postgres://user@host:5432/database; percent-encode a password";
const DEFAULT_SCHEMA = "lockstep";
/** `allow` and `prefer` are missing, because they fall back to plain text. */
const SSL_MODES: readonly string[] = ["disable", "require", "verify-ca", "verify-full"];
/** Parameters that the driver does not take from libpq's variables by itself. */
const TLS_FILES: readonly string[] = ["sslrootcert", "sslcert", "sslkey"];
const PARAMETERS: readonly string[] = ["schema", "sslmode", ...TLS_FILES, "host", "port", "user", "options"];

export function isPostgresUrl(text: string): boolean {
  return /^postgres(ql)?:/i.test(text);
}

/** @throws RangeError, which does not quote the URL */
export function parsePostgresUrl(text: string): URL {
  const url = urlOf(text);
  const unknown = url.searchParams.keys().find((name) => !PARAMETERS.includes(name));
  if (unknown !== undefined) {
    throw new RangeError(`the URL has no parameter ${unknown}; there are: ${PARAMETERS.join(", ")}`);
  }
  if (!/^[a-z_][a-z\d_]{0,62}$/.test(schemaOf(url))) {
    throw new RangeError("a schema has up to 63 lower-case letters, digits and underscores");
  }
  checkSslMode(url.searchParams.get("sslmode") ?? "disable", "sslmode");
  return url;
}

export function schemaOf(url: URL): string {
  return url.searchParams.get("schema") ?? DEFAULT_SCHEMA;
}

/**
 * Makes the driver's connection string. Unless the operator chooses otherwise, a server on another machine must show a
 * certificate for its name.
 *
 * @throws RangeError
 */
export function connectionStringOf(given: URL, environment: NodeJS.ProcessEnv, password?: string): string {
  const url = new URL(given);
  const { searchParams: parameters } = url;
  const host = parameters.get("host") ?? (decodeURIComponent(url.hostname) || environment["PGHOST"]);
  const isLocal = !host || host.startsWith("/") || isLoopback(host);
  for (const name of TLS_FILES) {
    const path = parameters.get(name) ?? environment[`PG${name.toUpperCase()}`];
    if (path) parameters.set(name, path);
  }
  const usual = isLocal && !parameters.has("sslrootcert") ? "disable" : "verify-full";
  const mode = parameters.get("sslmode") ?? (environment["PGSSLMODE"] || usual);
  checkSslMode(mode, "PGSSLMODE");
  parameters.set("sslmode", mode);
  parameters.set("uselibpqcompat", "true");
  parameters.delete("schema");
  if (password !== undefined) parameters.set("password", password);
  return url.href;
}

/**
 * Moves a password in the URL of `--publish` into `PGPASSWORD`, because every user of a machine can read a process's arguments.
 *
 * @throws CodedError POSTGRES_URL
 */
export function withoutPostgresPassword(words: readonly string[], environment: NodeJS.ProcessEnv): string[] {
  return mapPostgresUrl(words, (url) => {
    const password = url.searchParams.get("password") ?? decodeURIComponent(url.password);
    if (password === "") return;
    environment["PGPASSWORD"] = password;
    url.password = "";
    url.searchParams.delete("password");
  });
}

/**
 * Changes the PostgreSQL URL among a node's arguments.
 *
 * @throws CodedError POSTGRES_URL, because the usual message for an invalid option quotes its value
 */
export function mapPostgresUrl(words: readonly string[], change: (url: URL) => void): string[] {
  return words.map((word, at) => {
    const flag = word.startsWith("--publish=") ? "--publish=" : "";
    const text = word.slice(flag.length);
    if ((flag === "" && words[at - 1] !== "--publish") || !isPostgresUrl(text)) return word;
    try {
      const url = urlOf(text);
      change(url);
      return flag + url.href;
    } catch {
      // The cause may quote the password.
      throw new CodedError("POSTGRES_URL", `--publish: ${EXPECTED}`);
    }
  });
}

function urlOf(text: string): URL {
  const url = /^\w+:\/\//.test(text) ? URL.parse(text) : null;
  // An unencoded `#`, `/` or `?` in a password ends the host early, and leaves the `@` behind it.
  if (url === null || url.host.includes(",") || url.hash !== "" || /@|\/.*\//.test(url.pathname)) {
    throw new RangeError(EXPECTED);
  }
  if (url.searchParams.keys().some((name) => name.includes("@"))) throw new RangeError(EXPECTED);
  return url;
}

function checkSslMode(mode: string, source: string): void {
  if (!SSL_MODES.includes(mode)) throw new RangeError(`${source} takes one of: ${SSL_MODES.join(", ")}`);
}
