import type { Answer, RequestEntry } from "../catalog.ts";
import type { Watch } from "../client/requests/watches.ts";
import { type Caller, Outcome } from "../cluster-port.ts";
import type { WebSocketServices } from "./websocket-session.ts";

const RETRY_MS = 500;
/**
 * Most attempts. After that time without a message, the cluster closes the gateway's session, and then carries out the
 * last commands by itself.
 */
const RETRIES_MAX = 60;

interface LastCommand {
  readonly caller: Caller;
  readonly message: Uint8Array;
}

/** Sends the commands that a client has asked for when its connection is gone (`whenGone` of a contract's command). */
export class LastCommands {
  readonly #services: Pick<WebSocketServices, "requests">;
  /** Commands by their content: equal ones are sent once. */
  readonly #commands = new Map<string, LastCommand>();

  constructor(services: Pick<WebSocketServices, "requests">) {
    this.#services = services;
  }

  /** Notes an answered command, if another one must follow it; most need none. @returns what the client has to renew */
  note(entry: RequestEntry, caller: Caller, answer: Answer): Watch | undefined {
    const whenGone = entry.whenGone();
    if (whenGone === undefined || answer.kind !== "reply") return undefined;
    const { properties = {} } = whenGone.schema as { readonly properties?: object };
    const fields = Object.entries(answer.body).filter(([name]) => name in properties);
    const message = whenGone.encode(Object.fromEntries(fields)).slice();
    this.#commands.set(Buffer.from(message).toString("hex"), { caller, message });
    const { properties: asked = {} } = entry.schema as { readonly properties?: object };
    const subject = fields.filter(([name]) => name in asked).map(([, value]) => String(value));
    return {
      name: [entry.url, ...subject].join(" "),
      isOn: fields.every(([, value]) => Number(value) !== 0),
    };
  }

  /** Sends the commands, because the connection is gone. */
  send(): void {
    for (const command of this.#commands.values()) this.#submit(command, RETRIES_MAX);
    this.#commands.clear();
  }

  /** Sends a command until it is answered: a second time changes nothing. */
  #submit(command: LastCommand, retries: number): void {
    const { caller, message } = command;
    this.#services.requests.submit(caller, message, undefined, {
      onAnswer: (outcome) => {
        if (outcome === Outcome.Replied || retries === 0) return;
        setTimeout(() => this.#submit(command, retries - 1), RETRY_MS).unref();
      },
    });
  }
}
