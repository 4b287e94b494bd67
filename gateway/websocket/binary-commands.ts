import { Outcome, type RunListener } from "../cluster-port.ts";
import { Problem } from "../problem.ts";
import { bytesAt } from "../requests/requests.ts";
import { RequestItem, RequestKind } from "./binary-frame.ts";
import { BinaryRun } from "./binary-run.ts";
import type { SessionSocket } from "./client-socket.ts";
import type { CommandSequences } from "./command-sequences.ts";
import type { JsonAnswers } from "./json-answers.ts";
import type { JsonOutput } from "./json-output.ts";
import type { RequestPipeline } from "./request-pipeline.ts";
import type { WebSocketPrincipal, WebSocketServices } from "./websocket-session.ts";

export interface BinaryCommandsOptions {
  readonly services: Pick<WebSocketServices, "catalog" | "limits" | "requests">;
  readonly socket: Pick<SessionSocket, "isClosed">;
  readonly login: Pick<WebSocketPrincipal, "principal">;
  readonly sequences: Pick<CommandSequences, "enter" | "identityOf" | "leave">;
  readonly output: Pick<JsonOutput, "sendBinaryReply" | "sendProblem">;
  readonly pipeline: RequestPipeline;
  readonly answers: JsonAnswers;
}

/** Reads the binary messages of a JSON connection, and sends their commands to the cluster in runs. Hot path. */
export class BinaryCommands {
  readonly #options: BinaryCommandsOptions;

  constructor(options: BinaryCommandsOptions) {
    this.#options = options;
  }

  /**
   * Takes a message with a session and commands. Each item is refused alone, in JSON.
   *
   * @throws Problem if the whole message is refused
   */
  take(view: DataView): void {
    const { services, socket, login, sequences, output, pipeline } = this.#options;
    const { catalog, limits } = services;
    void login.principal;
    const item = new RequestItem();
    const end = view.byteLength;
    let count = 0;
    for (let offset = 0; offset < end; offset = item.wrap(view, offset).nextOffset) count++;
    if (count > limits.frameItemsMax) {
      throw new Problem(
        "MALFORMED_FRAME",
        `A frame has at most ${limits.frameItemsMax} items. Nothing was applied.`,
      );
    }
    let run: BinaryRun | undefined;
    for (let offset = 0; offset < end && !socket.isClosed; offset = item.nextOffset) {
      const { id, kind } = item.wrap(view, offset);
      if (run !== undefined && !this.#joins(item, run)) {
        this.#submitInTurn(run);
        run = undefined;
        if (socket.isClosed) return;
      }
      try {
        if (kind === RequestKind.Session) {
          sequences.leave();
          const { name, acknowledged } = item.session;
          sequences.enter(name, acknowledged);
          continue;
        }
        if (kind !== RequestKind.Command) {
          throw new Problem("UNKNOWN_TYPE", "Binary items of a JSON connection are sessions and commands.");
        }
        catalog.check("command", view, item.payloadOffset, item.payloadLength);
        const entry = catalog.commandAt(view, item.payloadOffset)!;
        if (run !== undefined) {
          run.add(item, entry);
          continue;
        }
        const identity = sequences.identityOf(item);
        if (!pipeline.redirects(id, item.isForwarded, identity)) run = new BinaryRun(item, entry, identity);
      } catch (error) {
        if (run !== undefined) this.#submitInTurn(run);
        run = undefined;
        output.sendProblem(id, error);
      }
    }
    if (run !== undefined) this.#submitInTurn(run);
  }

  /** A command that has to wait, or has no room, is a run of its own: only such a run can be turned away. */
  #joins(item: RequestItem, run: BinaryRun): boolean {
    const isFree = this.#options.pipeline.isFreeFor(run.commands.length + 1);
    return isFree && item.kind === RequestKind.Command && run.isContinuedBy(item);
  }

  #submitInTurn(run: BinaryRun): void {
    const { output, pipeline } = this.#options;
    const id = run.commands[0].number;
    try {
      pipeline.admit(run.commands.length, run.identity);
      pipeline.inTurn(id, run.identity, undefined, () => this.#submitRun(run));
    } catch (error) {
      output.sendProblem(id, error);
    }
  }

  #submitRun(run: BinaryRun): void {
    const { services, login, output, pipeline, answers } = this.#options;
    const { principal } = login;
    const { commands, identity } = run;
    for (const { entry } of commands) pipeline.noteSent(entry);
    const onRunAnswer: RunListener["onRunAnswer"] = (index, outcome, view, offset, length, position) => {
      const command = commands[index];
      const { number: id, entry } = command;
      const isPlain = outcome === Outcome.Replied && entry.whenGone() === undefined;
      if (isPlain && output.sendBinaryReply(id, position, view, offset, length)) {
        return pipeline.noteAnswered(entry);
      }
      const request = bytesAt(run.view, command.offset, command.length);
      const handler = answers.handlerOf(id, entry, request, principal, identity !== undefined);
      handler.onAnswer(outcome, bytesAt(view, offset, length), position);
    };
    services.requests.submitRun(principal, run, { onRunAnswer });
  }
}
