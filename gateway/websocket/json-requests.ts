import type { RequestEntry } from "../catalog.ts";
import { type Fields, hasOtherForms, readForms, type Translation } from "../http/field-forms.ts";
import { Problem } from "../problem.ts";
import { checkIdempotencyKey, type CommandIdentity } from "../requests/idempotency.ts";
import { invalidParameter, parseReadOptions } from "../requests/request-options.ts";
import type { CommandSequences } from "./command-sequences.ts";
import type { FastCommand } from "./fast-command.ts";
import type { JsonAnswers } from "./json-answers.ts";
import { type ClientMessage, parseMessage } from "./json-message.ts";
import type { RequestPipeline } from "./request-pipeline.ts";
import type { WebSocketPrincipal, WebSocketServices } from "./websocket-session.ts";

export interface JsonRequestsOptions {
  readonly services: Pick<WebSocketServices, "catalog" | "forms" | "requests">;
  readonly login: Pick<WebSocketPrincipal, "principal">;
  readonly sequences: Pick<CommandSequences, "of">;
  readonly pipeline: RequestPipeline;
  readonly answers: JsonAnswers;
}

/** Checks and encodes the commands and queries that arrive as JSON, and sends them to the cluster. Hot path. */
export class JsonRequests {
  readonly #options: JsonRequestsOptions;

  constructor(options: JsonRequestsOptions) {
    this.#options = options;
  }

  /** @throws Problem */
  takeCommand(message: ClientMessage): void {
    const { services, login } = this.#options;
    void login.principal;
    // The session may change while the command waits for its turn.
    const identity = this.#identityOf(message.idempotencyKey, message.sequence);
    this.#sendInTurn(message, services.catalog.request("command", message.command), identity);
  }

  /** @throws Problem */
  takeQuery(message: ClientMessage): void {
    const { services, login } = this.#options;
    void login.principal;
    this.#sendInTurn(message, services.catalog.request("query", message.query));
  }

  /** False if the command is encoded already, but would have to wait: its bytes do not last until its turn. */
  canTakeFast({ body }: FastCommand): boolean {
    return body !== undefined || !this.#options.pipeline.hasWaiting;
  }

  /** @param data the message that the command was read from @throws Problem */
  takeFast({ id, entry, bytes, body, idempotencyKey, sequence, forward }: FastCommand, data: Buffer): void {
    const { services, login, pipeline, answers } = this.#options;
    const { principal } = login;
    const identity = this.#identityOf(idempotencyKey, sequence);
    if (body !== undefined) return this.#sendInTurn({ id, body, forward }, entry, identity);
    if (pipeline.redirects(id, forward, identity)) return;
    pipeline.admit(1, identity);
    pipeline.noteSent(entry);
    const handler = answers.handlerOf(
      id,
      entry,
      () => parseMessage(data).body,
      principal,
      identity !== undefined,
    );
    services.requests.submit(principal, bytes, identity, handler);
  }

  /** @throws Problem */
  #identityOf(idempotencyKey: unknown, sequence: unknown): CommandIdentity | undefined {
    const { sequences } = this.#options;
    if (idempotencyKey === undefined) return sequence === undefined ? undefined : sequences.of(sequence);
    if (typeof idempotencyKey !== "string") {
      throw new Problem("INVALID_IDEMPOTENCY_KEY", "idempotencyKey must be a string.");
    }
    checkIdempotencyKey(idempotencyKey);
    return sequence === undefined ? idempotencyKey : sequences.of(sequence, idempotencyKey);
  }

  #sendInTurn(message: ClientMessage, entry: RequestEntry, identity?: CommandIdentity): void {
    const { services, login, pipeline } = this.#options;
    const { forms } = services;
    const { principal } = login;
    const { id, forward = false, consistency } = message;
    const { kind } = entry;
    if (typeof forward !== "boolean") throw invalidParameter("forward", forward, "true or false");
    // A redirect is the last message, so it waits for the requests before it.
    const isFirst = !pipeline.hasWaiting;
    if (kind === "command" && isFirst && pipeline.redirects(id, forward, identity)) return;
    pipeline.admit(1, identity);
    const given = message.body ?? {};
    const lookUp = hasOtherForms(forms, entry, given)
      ? () => readForms(forms!, entry, given, principal, consistency)
      : undefined;
    pipeline.inTurn(id, identity, lookUp, (translation) => {
      if (kind === "command" && !isFirst && pipeline.redirects(id, forward, identity)) return;
      this.#send(message, entry, translation?.fields ?? (given as Fields), identity, translation);
    });
  }

  #send(
    { id, consistency, minPosition }: ClientMessage,
    entry: RequestEntry,
    fields: Fields,
    identity: CommandIdentity | undefined,
    translation: Translation | undefined,
  ): void {
    const { services, login, pipeline, answers } = this.#options;
    const { requests } = services;
    const { principal } = login;
    const bytes = entry.encode(fields);
    const read = entry.kind === "query" ? parseReadOptions({ consistency, minPosition }) : undefined;
    const handler = answers.handlerOf(id, entry, fields, principal, identity !== undefined, translation);
    pipeline.noteSent(entry);
    if (read === undefined) requests.submit(principal, bytes, identity, handler, translation?.content?.());
    else requests.query(principal, bytes, read, handler);
  }
}
