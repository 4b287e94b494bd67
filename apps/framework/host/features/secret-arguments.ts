import { withoutMailPassword } from "./email/mail-server.ts";
import { withoutNatsLogins } from "./nats-arguments.ts";
import { withoutPostgresPassword } from "./publish/postgres/postgres-address.ts";

/**
 * Moves the secrets in a node's arguments into an environment, so that the rest may be printed and passed to child processes.
 *
 * @throws CodedError
 */
export function withoutSecrets(words: readonly string[], environment: NodeJS.ProcessEnv): string[] {
  return withoutMailPassword(
    withoutNatsLogins(withoutPostgresPassword(words, environment), environment),
    environment,
  );
}
