import type { ClusterPort } from "../cluster-port.ts";
import { Problem } from "../problem.ts";
import { type ChainedSequence, CommandChain } from "../requests/command-chain.ts";
import { type CommandIdentity, hash128 } from "../requests/idempotency.ts";
import { invalidParameter } from "../requests/request-options.ts";
import { FLAG_SEQUENCE, type RequestItem } from "./binary-frame.ts";

/**
 * Client session in which the numbered commands of a connection are applied. The session itself is in the cluster's state,
 * so that the client can continue it at any node; a connection only names it.
 */
export class CommandSequences {
  readonly #port: Pick<ClusterPort, "status">;
  #name: string | undefined;
  #sessionHash: Uint8Array = new Uint8Array(0);
  #acknowledged = 0;
  #chain: CommandChain | undefined;
  /** Reason why numbered commands are refused; `undefined` while the connection has a session. */
  #obstacle: (() => Problem) | undefined = noSession;

  constructor(port: Pick<ClusterPort, "status">) {
    this.#port = port;
  }

  /** Ends the use of the present session, so that no command meant for another one can go into it. */
  leave(): void {
    this.#obstacle = noSession;
  }

  /** Names the session of the next commands. @throws Problem; they are refused then */
  enter(name: unknown, acknowledged: unknown): void {
    this.leave();
    checkSession(name, acknowledged);
    const { hasClientSessions, keepsOrder } = this.#port.status();
    if (hasClientSessions !== true) {
      this.#obstacle = unavailable;
      throw unavailable();
    }
    if (name !== this.#name) this.#sessionHash = hash128(name);
    if (keepsOrder === true && (this.#chain === undefined || name !== (this.#name ?? name))) {
      this.#chain = new CommandChain();
    }
    this.#name = name;
    this.#acknowledged = acknowledged as number;
    this.#obstacle = undefined;
  }

  /** Does what `enter` does, with fewer checks for the present session. @throws Problem */
  continue(name: string, acknowledged: number): void {
    const isSame = this.#obstacle === undefined && name === this.#name;
    if (isSame && Number.isSafeInteger(acknowledged) && acknowledged >= 0) this.#acknowledged = acknowledged;
    else this.enter(name, acknowledged);
  }

  /** Returns the key or the place in the session of a binary command, if it has one. @throws Problem */
  identityOf(item: RequestItem): CommandIdentity | undefined {
    if (item.hasIdempotencyKey) return Buffer.from(item.idempotencyKey).toString("hex");
    return (item.flags & FLAG_SEQUENCE) === 0 ? undefined : this.of(item.id);
  }

  /** Notes a numbered command that the gateway turns away for now, so that those after it wait for its retry. */
  hold(number: number): void {
    (this.#chain ??= this.#port.status().keepsOrder === true ? new CommandChain() : undefined)?.add(number);
  }

  /** Returns the place of a command in the session. @throws Problem */
  of(number: unknown, idempotencyKey?: string): ChainedSequence {
    if (this.#obstacle !== undefined) throw this.#obstacle();
    const chain = this.#chain;
    if (idempotencyKey !== undefined && chain === undefined) {
      throw invalidParameter(
        "sequence",
        number,
        "nothing beside an idempotencyKey before version 5 of access",
      );
    }
    const acknowledged = this.#acknowledged;
    if (Number.isSafeInteger(number) && (number as number) > acknowledged) {
      return {
        sessionHash: this.#sessionHash,
        number: number as number,
        acknowledged,
        chain,
        idempotencyKey,
      };
    }
    throw invalidParameter("sequence", number, `an integer above the acknowledged one, ${acknowledged}`);
  }
}

/** @throws Problem unless these are the name of a session and a sequence number or 0 */
export function checkSession(name: unknown, acknowledged: unknown): asserts name is string {
  if (typeof name !== "string" || !/^[\x21-\x7e]{16,255}$/.test(name)) {
    throw invalidParameter("name", name, "16 to 255 visible ASCII characters that no other client uses");
  }
  if (!Number.isSafeInteger(acknowledged) || (acknowledged as number) < 0) {
    throw invalidParameter("acknowledged", acknowledged, `an integer from 0 to ${Number.MAX_SAFE_INTEGER}`);
  }
}

function noSession(): Problem {
  return new Problem(
    "NO_SESSION",
    "Name a session before a command with a sequence number. Nothing was applied.",
  );
}

function unavailable(): Problem {
  return new Problem(
    "SESSIONS_UNAVAILABLE",
    "Sessions need version 4 of the service access: see lockstep upgrade, or send idempotency keys. Nothing was applied.",
  );
}
