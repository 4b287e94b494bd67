import type { Context, StateReader, StateWriter } from "../contract/context.ts";
import {
  flag,
  key,
  list,
  number,
  since,
  type StateOf,
  StoredEntity,
  type StoredIn,
  type StoredField,
  text,
} from "../contract/services/state/stored-entity.ts";
import { Holdings } from "../contract/values/shares.ts";
import { type Decoder, encoders, type Message, RejectionCode } from "./access-messages.ts";
import { FIX_SERIES, FIX_SESSIONS, SHARES } from "./access-versions.ts";

/** Messages that a session without a series keeps; a gateway lets no more of them go unconfirmed. */
export const FIX_REPORTS_KEPT = 500;
/** Bytes of recent entries that a session with a series keeps, and those that it keeps however full the table is. */
const RECENT_BYTES_MAX = 2 ** 22;
export const FIX_RECENT_BYTES_MIN = 327_680;
/** First byte of an entry with references to events, the letter J. Such entries can be joined. */
const REFERENCES = 74;
export const REPORT_BYTES_MAX = 2_048;
const DAY_US = 86_400_000_000;
/** Time by which a client's day may begin earlier or later than the cluster's. */
const CLOCK_SKEW_US = 120_000_000;
/** Open orders of a session whose last message is kept. */
const OPEN_ORDERS_MAX = 10_000;
/** Messages in one reply, which has 64 KiB at most. */
const PAGE_REPORTS = 1_000;
const PAGE_BYTES = 49_152;
/** Bytes of an entry beside its message. */
const ENTRY_BYTES = 32;

export interface FixSessionLimits {
  readonly sessionsMax: number;
  /** Bytes of all recorded messages. */
  readonly bytesMax: number;
}

/** The sessions in their stored form, which later commands do not change. */
export interface FixSessionsCopy {
  readonly sessions: readonly object[];
  readonly lostUs: number;
}

/** Bytes as a text with a character for each, which is quickly written. */
const byteText: StoredField<Uint8Array> = {
  write: (writer, name, value) => writer.text(name, String.fromCharCode(...value)),
  read: (reader, name) => Uint8Array.from(reader.text(name), (character) => character.charCodeAt(0)),
};
const reportFields = { number, orderId: number, isOpen: flag, bytes: byteText };
type Report = Readonly<StateOf<typeof reportFields>>;

const progressFields = {
  epoch: number,
  nextIncoming: number,
  nextOutgoing: number,
  places: list("placeCount", { accountId: number, position: number, step: number }),
};
const storedSessions = new StoredEntity("fixSession", {
  nth: key,
  principalId: number,
  accountId: number,
  name: text,
  ...progressFields,
  series: since(FIX_SERIES, number, 0),
  lostUs: since(FIX_SERIES, number, 0),
  beganUs: since(FIX_SERIES, number, 0),
  activeUs: since(FIX_SERIES, number, 0),
  isLoggedOut: since(FIX_SERIES, flag, false),
  /** Messages that are kept only as the last ones of their orders. */
  older: list("olderCount", reportFields),
  recent: list("recentCount", reportFields),
});
const storedLoss = new StoredEntity("fixLoss", { nth: key, timeUs: number });

/** Names a session. */
interface Names {
  readonly principalId: number;
  readonly accountId: number;
  readonly name: string;
}

/** Session of a client, whichever gateway has it. */
class FixSession {
  progress: Readonly<StateOf<typeof progressFields>> = {
    epoch: 0,
    nextIncoming: 1,
    nextOutgoing: 1,
    places: [],
  };
  /** Names the client session of the cluster in which gateways number the requests; 0 while they use idempotency keys. */
  series = 0;
  /** Time at which the log had last forgotten a session when this one began without a reset: it may continue that one. */
  lostUs = 0;
  /** Time from which the present numbers count as those of a day. */
  beganUs = 0;
  /** Time of the last Logon or record. */
  activeUs = 0;
  isLoggedOut = false;
  /** The last entries, oldest first. */
  readonly recent: Set<Report> = new Set<Report>();
  newest: Report | undefined = undefined;
  /** Memory of the last joined entry, with room for as many bytes again: most records then allocate none. */
  room: Uint8Array = new Uint8Array(0);
  recentBytes = 0;
  /** Last message of each open order: the next gateway continues from the state that it reports. */
  readonly ofOrders: Map<number, Report> = new Map<number, Report>();
  /** Size of the kept messages. */
  bytes = 0;

  constructor(readonly names: Names) {}

  /** Lists the messages that are kept only for their orders. */
  older(): Report[] {
    return [...this.ofOrders.values()].filter((report) => !this.recent.has(report));
  }
}

/**
 * Numbers and messages of FIX sessions, for any gateway that continues one. Sessions are in the order in which they were
 * last opened. When there is no room, the principal that holds the most loses its first one.
 */
export class FixSessions {
  private readonly sessions = new Map<string, FixSession>();
  private readonly recorded = new encoders.FixReportsRecorded();
  private bytes = 0;
  /** Time at which a session was last forgotten, since there are series. */
  private lostUs = 0;

  constructor(private readonly limits: FixSessionLimits = { sessionsMax: 1_000, bytesMax: 2 ** 25 }) {}

  onOpenFixSession(command: Decoder<"OpenFixSession">, context: Context): void {
    const names = { principalId: context.principalId, accountId: command.accountId, name: command.name };
    const before = this.sessions.get(keyOf(names));
    const isChecked = before !== undefined && command.hasLogonSeqNum && !command.isReset;
    const isNewDay = isChecked && beginsNewDay(before, command.toObject(), context.now);
    if (isChecked && !isNewDay && command.logonSeqNum < before.progress.nextIncoming) {
      return context.reject(RejectionCode.FixSeqNumTooLow, before.progress.nextIncoming);
    }
    const isReset = command.isReset || isNewDay;
    const session = this.open(names);
    if (this.sessions.size > this.limits.sessionsMax) {
      if (context.version >= SHARES) this.forgetOfLargestHolder(() => 1, context);
      else this.forgetFirst();
    }
    if (session.series !== 0) {
      const reopened = { series: session.series, epoch: session.progress.epoch + 1 };
      new encoders.FixSessionReopened().publish(context).set(reopened);
    }
    if (isReset) this.reset(session);
    // A session of an earlier version may have requests under way, whose repetitions need the same keys.
    if (context.version >= FIX_SERIES && (isReset || session.progress.epoch === 0)) {
      session.series = 1 + context.random(2 ** 26) * 2 ** 26 + context.random(2 ** 26);
      session.lostUs = isReset ? 0 : this.lostUs;
      // A client whose clock is ahead has begun the day that is about to begin here.
      session.beganUs = context.now + (isNewDay ? CLOCK_SKEW_US : 0);
    }
    if (context.version >= FIX_SERIES) Object.assign(session, { activeUs: context.now, isLoggedOut: false });
    const { series, lostUs, beganUs } = session;
    session.progress = { ...session.progress, epoch: session.progress.epoch + 1 };
    new encoders.FixSessionState()
      .reply(context)
      .set({ ...session.progress, timeUs: context.now, series, lostUs, beganUs });
  }

  onRecordFixReports(command: Decoder<"RecordFixReports">, context: Context): void {
    const session = this.find({ accountId: command.accountId, name: command.name }, context);
    if (session === undefined) return;
    const { epoch } = session.progress;
    if (command.epoch !== epoch) return context.reject(RejectionCode.FixSessionTaken, epoch);
    const places = [];
    for (const entry = command.places; entry.next();) {
      places.push({ accountId: entry.accountId, position: entry.position, step: entry.step });
    }
    session.progress = {
      epoch,
      nextIncoming: command.nextIncoming,
      nextOutgoing: command.nextOutgoing,
      places,
    };
    if (context.version >= FIX_SERIES) {
      session.activeUs = context.now;
      session.isLoggedOut = command.hasIsLoggedOut && command.isLoggedOut;
    }
    for (const entry = command.reports; entry.next();) {
      const { orderId, isOpen, bytesLength } = entry;
      const given = new Uint8Array(entry.view.buffer, entry.view.byteOffset + entry.bytesOffset, bytesLength);
      this.record(session, { number: entry.number, orderId, isOpen, bytes: given });
      while (context.version < SHARES && this.bytes > this.limits.bytesMax && this.sessions.size > 1) {
        this.forgetFirst();
      }
    }
    while (context.version >= SHARES && this.hasTooManyBytes()) {
      if (!this.shortenLongest()) this.forgetOfLargestHolder(({ bytes }) => bytes, context);
    }
    const reply = this.recorded.reply(context);
    reply.epoch = epoch;
    reply.timeUs = context.now;
    reply.keptBytes = session.recentBytes;
  }

  onFixReports({ accountId, name, skipCount }: Decoder<"FixReports">, context: Context): void {
    const session = this.find({ accountId, name }, context);
    if (session === undefined) return;
    const rest = [...session.older(), ...session.recent].slice(skipCount);
    let length = 0;
    const end = rest.findIndex(
      ({ bytes }, at) => at === PAGE_REPORTS || (length += bytes.length + ENTRY_BYTES) > PAGE_BYTES,
    );
    const reports = end < 0 ? rest : rest.slice(0, end);
    new encoders.FixReportList().reply(context).set({ isLast: end < 0, reports });
  }

  copy(): FixSessionsCopy {
    const sessions = Array.from(this.sessions.values(), (session, nth) => {
      const { names, progress, recent, series, lostUs, beganUs, activeUs, isLoggedOut } = session;
      const later = { series, lostUs, beganUs, activeUs, isLoggedOut };
      return { nth, ...names, ...progress, ...later, older: session.older(), recent: [...recent] };
    });
    return { sessions, lostUs: this.lostUs };
  }

  write(writer: StateWriter, version: number, { sessions, lostUs }: FixSessionsCopy = this.copy()): void {
    if (version < FIX_SESSIONS) return;
    storedSessions.write(writer, version, sessions as StoredIn<typeof storedSessions>[]);
    if (lostUs > 0) storedLoss.write(writer, version, [{ nth: 0, timeUs: lostUs }]);
  }

  read(reader: StateReader, version: number): void {
    if (version < FIX_SESSIONS) return;
    for (const { nth: _nth, older, recent, ...stored } of storedSessions.read(reader, version)) {
      const { principalId, accountId, name, series, lostUs, beganUs, activeUs, isLoggedOut, ...progress } =
        stored;
      const session = this.open({ principalId, accountId, name });
      Object.assign(session, { progress, series, lostUs, beganUs, activeUs, isLoggedOut });
      for (const report of older) this.keepForOrder(session, report);
      for (const report of recent) {
        if (series === 0) this.add(session, report);
        else this.append(session, report);
      }
    }
    for (const { timeUs } of storedLoss.read(reader, version)) this.lostUs = timeUs;
  }

  private find({ accountId, name }: Omit<Names, "principalId">, context: Context): FixSession | undefined {
    const session = this.sessions.get(keyOf({ principalId: context.principalId, accountId, name }));
    if (session === undefined) context.reject(RejectionCode.UnknownFixSession);
    return session;
  }

  /** Finds or adds a session, and moves it behind the others. */
  private open(names: Names): FixSession {
    const id = keyOf(names);
    const session = this.sessions.get(id) ?? new FixSession(names);
    this.sessions.delete(id);
    this.sessions.set(id, session);
    return session;
  }

  /** Adds an entry of a record. @param given its bytes are still those of the command */
  private record(session: FixSession, given: Report): void {
    const { number, orderId, isOpen } = given;
    const joined = session.series === 0 || number === 0 ? undefined : this.joined(session, given);
    const report = joined ?? { number, orderId, isOpen, bytes: given.bytes.slice() };
    if (session.series === 0) return this.add(session, report);
    // A copy, so that a snapshot has the states of orders in their own order.
    this.keepForOrder(session, { number: 0, orderId, isOpen, bytes: report.bytes });
    if (number !== 0) this.append(session, report);
  }

  /** Adds a message of a session without a series. */
  private add(session: FixSession, report: Report): void {
    this.append(session, report);
    this.setLast(session, report);
    const [oldest] = session.recent;
    if (session.recent.size > FIX_REPORTS_KEPT) this.drop(session, oldest);
    this.limitOrders(session);
  }

  private append(session: FixSession, report: Report): void {
    session.recent.add(report);
    session.newest = report;
    session.recentBytes += report.bytes.length;
    this.count(session, report.bytes.length);
    this.shorten(session, RECENT_BYTES_MAX);
  }

  /** Keeps the state of an open order apart from the messages, or forgets that of a closed one. */
  private keepForOrder(session: FixSession, report: Report): void {
    if (report.isOpen) this.count(session, report.bytes.length);
    this.setLast(session, report);
    this.limitOrders(session);
  }

  private setLast(session: FixSession, report: Report): void {
    const { ofOrders } = session;
    const before = ofOrders.get(report.orderId);
    ofOrders.delete(report.orderId);
    if (report.isOpen) ofOrders.set(report.orderId, report);
    if (before !== undefined) this.release(session, before);
  }

  private limitOrders(session: FixSession): void {
    if (session.ofOrders.size <= OPEN_ORDERS_MAX) return;
    const [[orderId, oldest]] = session.ofOrders;
    session.ofOrders.delete(orderId);
    this.release(session, oldest);
  }

  /**
   * Takes the newest entry out, and returns it with more references, so that a quiet session has few entries.
   *
   * @returns undefined if the report cannot join it
   */
  private joined(session: FixSession, report: Report): Report | undefined {
    const { newest, recent } = session;
    if (newest === undefined || !recent.has(newest) || newest.number === 0) return undefined;
    const length = newest.bytes.length + report.bytes.length;
    if (!isReferences(newest) || !isReferences(report) || length > REPORT_BYTES_MAX) return undefined;
    if (session.room.buffer !== newest.bytes.buffer || session.room.length < length) {
      session.room = new Uint8Array(Math.min(2 * length, REPORT_BYTES_MAX));
      session.room.set(newest.bytes);
    }
    session.room.set(report.bytes, newest.bytes.length);
    this.drop(session, newest);
    return { number: newest.number, orderId: 0, isOpen: false, bytes: session.room.subarray(0, length) };
  }

  private shorten(session: FixSession, bytesMax: number): void {
    if (session.recentBytes <= bytesMax) return;
    for (const oldest of session.recent) {
      this.drop(session, oldest);
      if (session.recentBytes <= bytesMax) return;
    }
  }

  /** Makes room at the cost of old messages. @returns false if no session has more than it is promised */
  private shortenLongest(): boolean {
    const keptMin = FIX_RECENT_BYTES_MIN + REPORT_BYTES_MAX;
    const long = [...this.sessions.values()].filter(
      ({ series, recentBytes }) => series !== 0 && recentBytes > keptMin,
    );
    if (long.length === 0) return false;
    const longest = long.reduce((one, other) => (other.recentBytes > one.recentBytes ? other : one));
    this.shorten(longest, Math.max(keptMin, Math.floor(0.875 * longest.recentBytes)));
    return true;
  }

  private drop(session: FixSession, report: Report): void {
    session.recent.delete(report);
    session.recentBytes -= report.bytes.length;
    this.release(session, report);
  }

  /**
   * Begins the numbers anew. The states of open orders stay, under the number 0. So do references to events, from which a
   * gateway rebuilds further states, with the last reports of orders that have closed since.
   */
  private reset(session: FixSession): void {
    const { ofOrders, recent } = session;
    session.progress = { ...session.progress, nextIncoming: 1, nextOutgoing: 1 };
    const all = [...recent];
    const first = session.series === 0 ? -1 : all.findIndex(isReferences);
    for (const report of all) this.drop(session, report);
    for (const [orderId, report] of ofOrders) ofOrders.set(orderId, { ...report, number: 0 });
    for (const report of first < 0 ? [] : all.slice(first)) {
      const isEnd = report.orderId !== 0 && !report.isOpen && !ofOrders.has(report.orderId);
      if (isEnd || isReferences(report)) this.append(session, { ...report, number: 0 });
    }
  }

  /** Counts a message no more when it is kept for no reason. */
  private release(session: FixSession, report: Report): void {
    const isKept = session.recent.has(report) || session.ofOrders.get(report.orderId) === report;
    if (!isKept) this.count(session, -report.bytes.length);
  }

  private count(session: FixSession, bytes: number): void {
    session.bytes += bytes;
    this.bytes += bytes;
  }

  private hasTooManyBytes(): boolean {
    if (this.bytes <= this.limits.bytesMax) return false;
    // Version 3 went on counting the messages of a session that it had just forgotten; a loaded snapshot does not.
    this.bytes = [...this.sessions.values()].reduce((sum, { bytes }) => sum + bytes, 0);
    return this.bytes > this.limits.bytesMax;
  }

  private forgetOfLargestHolder(sizeOf: (session: FixSession) => number, context: Context): void {
    this.lostUs = context.now;
    const sessions = [...this.sessions.values()];
    const holdings = new Holdings();
    for (const session of sessions) holdings.add(session.names.principalId, sizeOf(session));
    const largest = holdings.largest();
    this.forget(sessions.find(({ names }) => names.principalId === largest)!);
  }

  private forgetFirst(): void {
    const [first] = this.sessions.values();
    this.forget(first);
  }

  private forget(session: FixSession): void {
    this.sessions.delete(keyOf(session.names));
    this.bytes -= session.bytes;
  }
}

const isReferences = ({ orderId, isOpen, bytes }: Report): boolean =>
  orderId === 0 && !isOpen && bytes[0] === REFERENCES;

/**
 * True if a Logon without ResetSeqNumFlag begins the numbers anew. Engines with a daily schedule log out, reset their
 * numbers and log on with 1, or with a few more after failed attempts. A standby with an empty store looks the same, so
 * the session must have been logged out, or silent since the day began.
 */
function beginsNewDay(
  { activeUs, beganUs, isLoggedOut, progress }: FixSession,
  { logonSeqNum = 0, resetTimeUs = 0, isScheduled = false }: Message<"OpenFixSession">,
  nowUs: number,
): boolean {
  const dayBeganUs = resetTimeUs + Math.floor((nowUs - resetTimeUs) / DAY_US) * DAY_US;
  const isOfEarlierDay = beganUs < dayBeganUs;
  if (isScheduled && isOfEarlierDay && beganUs > 0) return true;
  if (logonSeqNum >= progress.nextIncoming) return false;
  return (isLoggedOut && logonSeqNum === 1) || (isOfEarlierDay && activeUs < dayBeganUs + CLOCK_SKEW_US);
}

const keyOf = ({ principalId, accountId, name }: Names): string => `${principalId} ${accountId} ${name}`;
