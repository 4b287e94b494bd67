import { readFileSync } from "node:fs";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

interface SecretSource {
  /** Option that names a file with the secret, such as `--mail-password-file`. */
  readonly option: string;
  /** Value of that option; undefined if it is absent. */
  readonly path: string | undefined;
  /** Environment variable that may have the secret instead. */
  readonly variable: string;
}

/**
 * Reads a secret from its file, or else from the environment.
 *
 * @returns undefined if neither is there
 * @throws CodedError SECRET_FILE
 */
export function secretOf({ option, path, variable }: SecretSource): string | undefined {
  if (path === undefined) return process.env[variable];
  try {
    return readFileSync(path, "utf8").replace(/\r?\n$/, "");
  } catch (error) {
    throw new CodedError("SECRET_FILE", `${option}: ${(error as Error).message}`);
  }
}
