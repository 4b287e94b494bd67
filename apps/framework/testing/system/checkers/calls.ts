import type { LockstepError } from "@lockstep/gateway/client/lockstep-error";
import { InvariantViolation } from "../../simulator/history/violation.ts";

/** Errors after which a command may have been applied, or may be later. Every other one means that it was not. */
const IN_DOUBT: ReadonlySet<string> = new Set(["OUTCOME_UNKNOWN"]);

/** What one client was told about its commands, which are numbered from 1 in the order of the calls. */
export class Calls {
  readonly #told: string[] = [];
  readonly #waiting: Promise<unknown>[] = [];

  /** @param keepsOrder false for commands that travel on connections of their own */
  constructor(
    readonly client: string,
    private readonly keepsOrder = true,
  ) {}

  get count(): number {
    return this.#told.length;
  }

  /** Sends the next command. @returns "applied", or the code of the error */
  call(send: (number: number) => Promise<unknown>): Promise<string> {
    const number = this.#told.push("");
    const told = send(number)
      .then(
        () => "applied",
        (error: unknown) => (error as LockstepError).code,
      )
      .then((outcome) => (this.#told[number - 1] = outcome));
    this.#waiting.push(told);
    return told;
  }

  /** Resolves when every call has an outcome. */
  async settled(): Promise<void> {
    await Promise.all(this.#waiting);
  }

  /** @param applied numbers of the commands that took effect, in that order @throws InvariantViolation */
  check(applied: readonly number[]): void {
    const seen = new Set<number>();
    for (const [at, number] of applied.entries()) {
      const command = `command ${number} of ${this.client}`;
      const told = this.#told[number - 1]!;
      if (seen.has(number)) throw new InvariantViolation("exactly once", `${command} was applied twice`);
      seen.add(number);
      if (told !== "applied" && !IN_DOUBT.has(told)) {
        throw new InvariantViolation("what is refused is never applied", `${command} was told ${told}`);
      }
      if (this.keepsOrder && at > 0 && applied[at - 1]! > number) {
        const detail = `${command} was applied after command ${applied[at - 1]}`;
        throw new InvariantViolation("commands take effect in the order of their calls", detail);
      }
    }
    const lost = this.#told.findIndex((told, at) => told === "applied" && !seen.has(at + 1));
    if (lost >= 0) {
      throw new InvariantViolation("exactly once", `command ${lost + 1} of ${this.client} is lost`);
    }
  }
}
