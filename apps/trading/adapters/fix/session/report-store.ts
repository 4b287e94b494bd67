import type { PrivateTags } from "../dictionary/fields.ts";
import { MsgType } from "../dictionary/values.ts";
import type { MarketDirectory } from "../markets/market-directory.ts";
import type { AccountEvents } from "../orders/account-events.ts";
import { type RebuiltReport, rebuildReports } from "../orders/rebuilt-reports.ts";
import type { Envelope } from "./envelope.ts";
import { hasReferences, type KeptReference, referencesIn } from "./event-references.ts";
import type { KeptReport, SessionLog } from "./session-log.ts";

export interface ReportStoreOptions {
  readonly log: SessionLog;
  readonly envelope: Envelope;
  readonly markets: MarketDirectory;
  readonly events: ReadonlyMap<number, AccountEvents>;
  readonly hasPrivateTags: PrivateTags;
}

/** Session as its last gateway has left it. */
export interface EarlierReports {
  /** Entries of the log. */
  readonly entries: readonly KeptReport[];
  /** Messages, of each order the last one last. */
  readonly messages: readonly KeptReport[];
  /** Last reports of the open orders whose states the log lacks. */
  readonly unstored: readonly KeptReport[];
  /** Time of the first report of the oldest one. */
  readonly sinceMs: number;
}

/** Last reports that a new connection reads in any case: they may answer requests that the client will send again. */
const LAST_COUNT = 4_000;
const LAST_MS = 60_000;
/** Time by which the clocks of two gateways may differ, although both follow the log's. */
const CLOCK_SLACK_MS = 1_000;

/** Reads a session's sent messages back: texts from the log, and the others from the events that it refers to. */
export class ReportStore {
  readonly #options: ReportStoreOptions;

  constructor(options: ReportStoreOptions) {
    this.#options = options;
  }

  /** Reads what a new connection needs. */
  async earlier(): Promise<EarlierReports> {
    const entries = await this.#options.log.reports();
    const all = referencesIn(entries);
    const { sentMs = 0, sinceMs = 0 } = all.at(-1) ?? {};
    const isNeeded = (reference: KeptReference, at: number): boolean =>
      reference.sentMs >= sinceMs - CLOCK_SLACK_MS ||
      (at >= all.length - LAST_COUNT && reference.sentMs > sentMs - LAST_MS);
    const rebuilt = (await this.#rebuild(all.filter(isNeeded))).map((report) => this.#wrap(report));
    const texts = entries.filter((entry) => !hasReferences(entry));
    const last = new Map(rebuilt.map((report) => [report.orderId, report]));
    for (const { orderId } of texts) last.delete(orderId);
    const unstored = [...last.values()].filter(({ isOpen }) => isOpen);
    return {
      entries,
      messages: [...rebuilt, ...texts],
      unstored,
      sinceMs,
    };
  }

  /** Reads the messages from one number until before another one, by number. */
  async between(from: number, end: number): Promise<KeptReport[]> {
    const entries = await this.#options.log.reports();
    const all = referencesIn(entries);
    const isWanted = ({ number }: { readonly number: number }): boolean => number >= from && number < end;
    const sinceMs = (all.find(isWanted)?.sinceMs ?? Infinity) - CLOCK_SLACK_MS;
    const rebuilt = await this.#rebuild(
      all.filter(({ sentMs, number }) => sentMs >= sinceMs && number < end),
    );
    return [
      ...rebuilt.filter(({ reference }) => isWanted(reference)).map((report) => this.#wrap(report)),
      ...entries.filter((entry) => isWanted(entry) && !hasReferences(entry)),
    ].toSorted((one, other) => one.number - other.number);
  }

  async #rebuild(references: readonly KeptReference[]): Promise<RebuiltReport[]> {
    const { events, markets, hasPrivateTags } = this.#options;
    const rebuilding = Array.from(events, ([accountId, ofAccount]) => {
      const own = references.filter((reference) => reference.accountId === accountId);
      return rebuildReports(own, ofAccount, markets, hasPrivateTags);
    });
    return (await Promise.all(rebuilding)).flat();
  }

  #wrap({ reference: { number, sentMs }, orderId, isOpen, body }: RebuiltReport): KeptReport {
    const message = { type: MsgType.ExecutionReport, number, timeMs: sentMs, body };
    return { number, orderId, isOpen, text: this.#options.envelope.textOf(message) };
  }
}
