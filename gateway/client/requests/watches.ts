import { isTransient, type LockstepError } from "../lockstep-error.ts";
import type { PlainCommand } from "./connection.ts";
import type { CommandListener } from "./requester.ts";

/** Part of the reply to a command that lasts only as long as its connection, such as cancel on disconnect. */
export interface Watch {
  /** A later command with the same name replaces this one. */
  readonly name: string;
  /** False if the command has ended the watch. */
  readonly isOn: boolean;
}

interface Requests {
  dispatch(path: string, fields: object, options: undefined, listener: CommandListener): void;
  isWaitingFor(path: string): boolean;
}

/** Keeps the commands whose effect ends with a connection, and sends them again on each new one. */
export class Watches {
  readonly #commands = new Map<string, PlainCommand>();
  /** Names of those that the present connection may lack. */
  readonly #stale = new Set<string>();
  readonly #requests: Requests;

  constructor(requests: Requests) {
    this.#requests = requests;
  }

  /** @param isRepeat true if the reply may be that to an earlier connection, whose end the cluster then hears of */
  note({ name, isOn }: Watch, command: PlainCommand, isRepeat: boolean): void {
    if (isOn) this.#commands.set(name, command);
    else this.#commands.delete(name);
    if (isOn && isRepeat) this.#stale.add(name);
    else this.#stale.delete(name);
    this.renew();
  }

  /** Notes that the cluster may have ended all watches. */
  lose(): void {
    for (const name of this.#commands.keys()) this.#stale.add(name);
  }

  /** Sends the stale ones. One waits while the program's own command of its kind is open: that may end the watch. */
  renew(): void {
    const due = [...this.#stale].filter(
      (name) => !this.#requests.isWaitingFor(this.#commands.get(name)!.command),
    );
    for (const name of due) {
      const { command, body } = this.#commands.get(name)!;
      this.#stale.delete(name);
      const onFailed = ({ code }: LockstepError): void => {
        // After a rejection, the key may no longer act for the account, and the next connection tries again.
        if (isTransient(code) && this.#commands.has(name)) this.#stale.add(name);
      };
      this.#requests.dispatch(command, body, undefined, { onApplied: () => {}, onFailed });
    }
  }
}
