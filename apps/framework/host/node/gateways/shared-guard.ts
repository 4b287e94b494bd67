import type { PortGuard } from "@lockstep/gateway/access/port-guard";
import type { SignatureVerdict } from "@lockstep/gateway/access/replay-guard";
import type { GuardAnswer, GuardQuestion, GuardQuestions } from "./messages.ts";

/** Guard of a port in another thread or process. The questions of one turn of the event loop leave in one message. */
export class SharedGuard implements PortGuard {
  readonly #send: (questions: GuardQuestions) => void;
  readonly #waiting = new Map<number, (answer: never) => void>();
  #questions: GuardQuestion[] = [];
  #lastId = 0;

  constructor(send: (questions: GuardQuestions) => void) {
    this.#send = send;
  }

  countRequest(caller: string): Promise<number> {
    return this.#ask("request", caller);
  }

  admitSignature(signature: string, principalId = 0): Promise<SignatureVerdict> {
    return this.#ask("signature", signature, principalId);
  }

  settle(answers: readonly GuardAnswer[]): void {
    for (const { id, answer } of answers) {
      this.#waiting.get(id)?.(answer as never);
      this.#waiting.delete(id);
    }
  }

  #ask<Answer>(kind: GuardQuestion["kind"], text: string, principalId = 0): Promise<Answer> {
    const id = ++this.#lastId;
    if (this.#questions.length === 0) setImmediate(() => this.#flush());
    this.#questions.push({ id, kind, text, principalId });
    return new Promise((resolve) => this.#waiting.set(id, resolve));
  }

  #flush(): void {
    const questions = this.#questions;
    this.#questions = [];
    this.#send({ kind: "ask", questions });
  }
}
