import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { type NatsAddress, parseNatsAddress } from "./nats-address.ts";
import { isPostgresUrl } from "./publish/postgres/postgres-address.ts";

/** Option whose servers a connection is for. Each may have a login of its own. */
export type NatsUse = "log" | "publish";

type UrlLogin = Pick<NatsAddress, "user" | "password">;

const USES: readonly NatsUse[] = ["log", "publish"];

/**
 * Moves the logins in the URLs of `--log` and `--publish` into the environment. Arguments are quoted in messages and
 * passed to child processes, where every user of the machine can read them; the environment is inherited unseen.
 *
 * @returns the arguments without logins
 * @throws CodedError NATS_URL, because the usual message for an invalid option quotes its value
 */
export function withoutNatsLogins(words: readonly string[], environment: NodeJS.ProcessEnv): string[] {
  return words.map((word, at) => {
    const use = USES.find((each) => words[at - 1] === `--${each}` || word.startsWith(`--${each}=`));
    if (use === undefined || !word.includes("@")) return word;
    if (use === "publish" && isPostgresUrl(word.replace("--publish=", ""))) return word;
    const flag = word.startsWith(`--${use}=`) ? `--${use}=` : "";
    const { servers, isTls, name, user, password } = parsed(word.slice(flag.length), use);
    environment[variableOf(use)] = JSON.stringify({ user, password });
    return `${flag}${isTls ? "tls" : "nats"}://${servers.join(",")}${name && `/${name}`}`;
  });
}

/** Returns the login that this process or its starter has taken out of the option's URL. */
export function movedLoginOf(use: NatsUse, environment: NodeJS.ProcessEnv): UrlLogin {
  return JSON.parse(environment[variableOf(use)] ?? "{}") as UrlLogin;
}

function variableOf(use: NatsUse): string {
  return `LOCKSTEP_NATS_${use.toUpperCase()}_URL_LOGIN`;
}

function parsed(url: string, use: NatsUse): ReturnType<typeof parseNatsAddress> {
  try {
    return parseNatsAddress(url, `--${use} takes a URL such as nats://user:password@host:4222/name`);
  } catch (error) {
    throw new CodedError("NATS_URL", (error as Error).message);
  }
}
