import { createReadStream, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import type { Readable } from "node:stream";
import type { HistoryFigures } from "@lockstep/cluster/client/admin-messages";
import { compiledBeside } from "@lockstep/cluster/compiled-beside";
import type { HistoryFeed } from "@lockstep/cluster/history/history-feed";
import type { Logger } from "@lockstep/cluster/node/ports";
import { type Application, servicesModuleOf } from "../application.ts";
import { EventThread } from "./event-thread.ts";
import { removeCopies } from "./rows/history-directory.ts";
import type { FromHistory, HistoryThreadData, PastPage, RowsState, ToHistory } from "./thread-words.ts";

export interface NodeHistoryOptions extends Pick<
  HistoryThreadData,
  "directory" | "secretPath" | "size" | "diskReserve"
> {
  readonly application: Application;
  readonly feed: HistoryFeed;
  readonly logger: Logger;
  /** URLs of the other members' gateways. */
  readonly members: () => readonly string[];
}

export interface HistoryQuestion {
  readonly message: Uint8Array;
  readonly principalId: number;
  readonly roles: number;
  readonly minPosition: number;
  readonly timeoutMs: number;
}

/** @param message an SBE message, or undefined if no answer came in time */
export type HistoryAnswer = (message: Uint8Array | undefined, position: number) => void;

type Answer = Extract<FromHistory, { readonly id: number }>;
type Question = Extract<ToHistory, { readonly kind: "query" | "read" | "copy" }>;
type Unnumbered<Word> = Word extends unknown ? Omit<Word, "id"> : never;

interface Asked {
  readonly onAnswer: (answer: Answer | undefined) => void;
  readonly timer: NodeJS.Timeout;
}

const COPY_MS_MAX = 600_000;
const GATHER_MS = 100;

/** A node's history, on the node's side. A thread turns the node's events into rows and answers queries. */
export class NodeHistory {
  private readonly thread: EventThread<ToHistory, FromHistory>;
  private readonly asked = new Map<number, Asked>();
  private state: RowsState = {
    position: 0,
    timeUs: 0,
    completeSince: 0,
    bytes: 0,
    remadePosition: undefined,
  };
  private lastId = 0;

  constructor(private readonly options: NodeHistoryOptions) {
    const { application, feed, logger, members, ...rest } = options;
    removeCopies(options.directory);
    const data = (): HistoryThreadData => ({
      ...rest,
      application: servicesModuleOf(application).url,
      members: members(),
    });
    const path = compiledBeside(import.meta.url, "history-worker.js");
    const thread = { name: "the history", path, data, feed, gatherMs: GATHER_MS, logger };
    this.thread = new EventThread(thread, (word) => {
      if (word.kind === "committed") this.state = word.state;
      else this.settle(word.id, word);
    });
  }

  /** Starts the thread; the first query starts it, too. */
  start(): void {
    this.thread.start();
  }

  /** Position after which the rows are complete; 0 if nothing is missing. */
  get completeSince(): number {
    return this.state.completeSince;
  }

  get figures(): HistoryFigures {
    const { remadePosition, timeUs, ...state } = this.state;
    const lag = Math.max(0, this.options.feed.position - state.position);
    const time = timeUs === 0 ? {} : { timeUs }; // There are no rows yet.
    return { ...state, ...time, lag, ...(remadePosition === undefined ? {} : { remadePosition }) };
  }

  ask({ timeoutMs, ...question }: HistoryQuestion, onAnswer: HistoryAnswer): void {
    const message = question.message.slice();
    this.send({ kind: "query", ...question, message }, timeoutMs, (answer) => {
      if (answer?.kind === "answer") onAnswer(answer.message, answer.position);
      else onAnswer(undefined, this.state.position);
    });
  }

  /** @param onPage gets undefined if no page came in time */
  read(
    question: Omit<ToHistory & { kind: "read" }, "kind" | "id">,
    timeoutMs: number,
    onPage: (page: PastPage | undefined) => void,
  ): void {
    this.send({ kind: "read", ...question }, timeoutMs, (answer) =>
      onPage(answer?.kind === "page" ? answer.page : undefined),
    );
  }

  /**
   * Copies all rows into a file for a member with the same projections; undefined unless they go back further than the
   * member's own.
   */
  copyFor(
    projections: string,
    completeSince: number,
  ): Promise<{ readonly bytes: number; readonly stream: Readable } | undefined> {
    const directory = join(this.options.directory, `history-for-member-${this.lastId + 1}`);
    const remove = (): void => rmSync(directory, { recursive: true, force: true });
    return new Promise((resolve) => {
      this.send({ kind: "copy", projections, completeSince, directory }, COPY_MS_MAX, (answer) => {
        if (answer?.kind !== "copied" || !answer.isThere) return resolve(undefined);
        const file = join(directory, "data.mdb");
        const stream = createReadStream(file).once("close", remove);
        resolve({ bytes: statSync(file).size, stream });
      });
    });
  }

  stop(): Promise<void> {
    return this.thread.stop();
  }

  private send(question: Unnumbered<Question>, timeoutMs: number, onAnswer: Asked["onAnswer"]): void {
    const id = ++this.lastId;
    const timer = setTimeout(() => {
      this.thread.tell({ kind: "forget", id });
      this.settle(id, undefined);
    }, timeoutMs).unref();
    this.asked.set(id, { onAnswer, timer });
    this.thread.tell({ ...question, id } as Question);
    if ("minPosition" in question) this.thread.hurry(question.minPosition);
  }

  private settle(id: number, answer: Answer | undefined): void {
    const asked = this.asked.get(id);
    if (asked === undefined) return;
    this.asked.delete(id);
    clearTimeout(asked.timer);
    asked.onAnswer(answer);
  }
}
