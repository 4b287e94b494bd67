import { type Bound, type Context, Role, type StateReader, type StateWriter } from "../contract/context.ts";
import {
  flag,
  key,
  number,
  oneOf,
  since,
  StoredEntity,
  type StoredIn,
  text,
} from "../contract/services/state/stored-entity.ts";
import { isEncrypted } from "../contract/values/personal.ts";
import { Holdings, isWithinShare } from "../contract/values/shares.ts";
import { type Decoder, encoders, IdentityKind, RejectionCode } from "./access-messages.ts";
import { PERSONAL_DATA, SHARES, SIGN_INS, SIGN_UPS } from "./access-versions.ts";
import { hexText } from "../contract/values/hex.ts";
import { isOfPublic, publicPartOf, sizeIn } from "./table-sizes.ts";

/** Principal as far as a sign-in needs it. */
interface Owner {
  readonly roles: number;
  readonly isEnabled: boolean;
  readonly name: string;
}

export interface SignInLimits {
  readonly identitiesMax: number;
  /** One reply lists them all. */
  readonly identitiesPerPrincipalMax: number;
  /** Most browser sessions. Each principal has a share; in a full table, its first session ends the oldest one. */
  readonly browserSessionsMax: number;
}

const identities = new StoredEntity("identity", {
  nth: key,
  kind: oneOf<IdentityKind>(),
  identity: text,
  principalId: number,
  label: text,
  publicKey: hexText,
});
type Identity = Readonly<Omit<StoredIn<typeof identities>, "nth">>;

const browserSessions = new StoredEntity("browserSession", {
  nth: key,
  sessionId: text,
  kind: oneOf<IdentityKind>(),
  identity: text,
  endsAt: number,
  isEnded: flag,
  /** Principal whose share the session uses. */
  holderId: since(SHARES, number, 0),
  /** 0 if it is unknown. */
  beganAtUs: since(SIGN_UPS, number, 0),
});
type BrowserSession = Readonly<Omit<StoredIn<typeof browserSessions>, "nth">>;

/**
 * Identities by which people sign in, and the sessions of their browsers. A session names the proven identity, not the
 * principal: removing the identity takes the roles from all its sessions. An ended session stays until its time is
 * over, so that the proof that began it cannot begin another one. Cold path.
 */
export class SignIns {
  private readonly owners: ReadonlyMap<number, Owner>;
  private readonly limits: SignInLimits;
  private readonly identities = new Map<string, Identity>();
  private readonly identitiesByOwner = new Map<number, readonly string[]>();
  /** Sessions in the order in which they began. */
  private readonly sessions = new Map<string, BrowserSession>();
  private readonly sessionsHeld = new Holdings();
  private readonly stored = new encoders.IdentityStored();
  private readonly details = new encoders.IdentityDetails();
  private readonly list = new encoders.IdentityList();
  private readonly sessionDetails = new encoders.BrowserSessionDetails();
  private readonly sessionsEnded = new encoders.BrowserSessionsEnded();
  private readonly changed = new encoders.IdentityChanged();
  private readonly ended = new encoders.BrowserSessionEnded();

  constructor(
    owners: ReadonlyMap<number, Owner>,
    limits: SignInLimits,
    private readonly onUnlinked?: (principalId: number, identity: string, context: Context) => void,
  ) {
    this.owners = owners;
    this.limits = limits;
  }

  onLinkIdentity(command: Decoder<"LinkIdentity">, context: Context): void {
    const { principalId } = command;
    if (!this.owners.has(principalId)) return context.reject(RejectionCode.UnknownPrincipal, principalId);
    if (this.link(command.toObject(), context)) this.answerChange(principalId, context);
  }

  /** Stores an identity. @returns false if it has rejected the command */
  link(given: Identity, context: Context): boolean {
    const { identitiesPerPrincipalMax } = this.limits;
    const size = sizeIn(context.version, this.limits, "identitiesMax");
    const identitiesMax = isOfPublic(given.principalId, context.version) ? publicPartOf(size) : size;
    const one: Identity = { ...given, identity: sameForm(given) };
    const isChecked = context.version >= PERSONAL_DATA && isEncrypted(one.identity); // See `canonicalIdentity`.
    const before = this.identities.get(nameOf(one));
    if (!isChecked && !isValid(one)) context.reject(RejectionCode.IdentityInvalid);
    else if (before !== undefined && before.principalId !== one.principalId) {
      context.reject(RejectionCode.IdentityTaken, before.principalId);
    } else if (before === undefined && this.identities.size >= identitiesMax) {
      context.reject(RejectionCode.TooManyIdentities, identitiesMax);
    } else if (before === undefined && this.ownedBy(one.principalId).length >= identitiesPerPrincipalMax) {
      context.reject(RejectionCode.TooManyIdentities, identitiesPerPrincipalMax);
    } else {
      this.setIdentity(one);
      return true;
    }
    return false;
  }

  onUnlinkIdentity(command: Decoder<"UnlinkIdentity">, context: Context): void {
    const name = nameOf(command.toObject());
    const one = this.identities.get(name);
    const mayRemove = (context.roles & Role.Operator) !== 0 || one?.principalId === context.principalId;
    if (one === undefined || !mayRemove) return context.reject(RejectionCode.UnknownIdentity);
    const { principalId } = one;
    this.identities.delete(name);
    this.identitiesByOwner.set(
      principalId,
      this.ownedBy(principalId).filter((each) => each !== name),
    );
    this.onUnlinked?.(principalId, one.identity, context);
    this.answerChange(principalId, context);
  }

  /** Returns the oldest email address with which a principal signs in. */
  mailOf(principalId: number): string | undefined {
    const prefix = `${IdentityKind.Mail} `;
    return this.ownedBy(principalId)
      .find((name) => name.startsWith(prefix))
      ?.slice(prefix.length);
  }

  /** Returns the principal of an identity, as it is stored; 0 if it is linked to none. */
  ownerOf(named: Named): number {
    return this.identities.get(nameOf(named))?.principalId ?? 0;
  }

  identitiesOf(principalId: number): string[] {
    return this.ownedBy(principalId).map((name) => this.identities.get(name)!.identity);
  }

  /** Removes a principal's identities, also from its sessions, which end. */
  erase(principalId: number, context: Context): void {
    for (const session of this.sessions.values()) {
      if (session.holderId !== principalId && this.ownerOf(session) !== principalId) continue;
      this.sessions.set(session.sessionId, { ...session, identity: "", isEnded: true });
    }
    for (const name of this.ownedBy(principalId)) this.identities.delete(name);
    this.identitiesByOwner.delete(principalId);
    this.ended.publish(context).set({ principalId, sessionId: "" });
  }

  onBeginBrowserSession(command: Decoder<"BeginBrowserSession">, context: Context): void {
    const { kind, lifetimeS, sessionId, identity } = command.toObject();
    if (sessionId === "") return context.reject(RejectionCode.UnknownBrowserSession);
    if (this.sessions.has(sessionId)) return context.reject(RejectionCode.ProofUsed);
    const { browserSessionsMax } = this.limits;
    const named = { kind, identity: sameForm({ kind, identity }) };
    const holderId = context.version >= SHARES ? this.ownerOf(named) : 0;
    this.forgetSessionsWhile(({ endsAt }) => endsAt <= context.now);
    const held = holderId === 0 ? 0 : this.sessionsHeld.of(holderId);
    if (held > 0 && !isWithinShare(held, this.sessions.size, browserSessionsMax)) {
      return context.reject(RejectionCode.TooManyBrowserSessions, held);
    }
    this.forgetSessionsWhile(
      ({ endsAt }) => endsAt <= context.now || this.sessions.size >= browserSessionsMax,
    );
    const endsAt = context.now + lifetimeS * 1_000_000;
    const beganAtUs = context.version >= SIGN_UPS ? context.now : 0;
    const session = { sessionId, ...named, endsAt, isEnded: false, holderId, beganAtUs };
    this.addSession(session);
    this.answerSession(session, context);
  }

  onEndBrowserSession(command: Decoder<"EndBrowserSession">, context: Context): void {
    const { sessionId, isEverywhere } = command;
    const session = this.sessions.get(sessionId);
    if (session === undefined || session.isEnded) return context.reject(RejectionCode.UnknownBrowserSession);
    const principalId = this.ownerOf(session);
    const isOfPerson = (other: BrowserSession): boolean =>
      principalId === 0 ? nameOf(other) === nameOf(session) : this.ownerOf(other) === principalId;
    const sessionCount = isEverywhere ? this.endAll(isOfPerson) : this.endAll((each) => each === session);
    this.sessionsEnded.reply(context).sessionCount = sessionCount;
    this.ended.publish(context).set({ principalId, sessionId: isEverywhere ? "" : sessionId });
  }

  onEndBrowserSessions({ principalId }: Decoder<"EndBrowserSessions">, context: Context): void {
    if (!this.owners.has(principalId)) return context.reject(RejectionCode.UnknownPrincipal, principalId);
    const sessionCount = this.endAll((session) => this.ownerOf(session) === principalId);
    this.sessionsEnded.reply(context).sessionCount = sessionCount;
    this.ended.publish(context).set({ principalId, sessionId: "" });
  }

  onIdentity(query: Decoder<"Identity">, context: Context): void {
    const one = this.identities.get(nameOf(query.toObject()));
    if (one === undefined) return context.reject(RejectionCode.UnknownIdentity);
    this.details.reply(context).set(one);
  }

  onIdentities({ principalId }: Decoder<"Identities">, context: Context): void {
    const mayAsk = (context.roles & Role.Operator) !== 0;
    if (!mayAsk && principalId !== context.principalId) return context.reject(RejectionCode.Forbidden);
    if (!this.owners.has(principalId)) return context.reject(RejectionCode.UnknownPrincipal, principalId);
    const owned = this.ownedBy(principalId).map((name) => this.identities.get(name)!);
    this.list.reply(context).set({
      principalId,
      identities: owned.map(({ kind, identity, label }) => ({ kind, identity, label })),
    });
  }

  onBrowserSession({ sessionId }: Decoder<"BrowserSession">, context: Context): void {
    const session = this.sessions.get(sessionId);
    if (session === undefined || session.isEnded || session.endsAt <= context.now) {
      return context.reject(RejectionCode.UnknownBrowserSession);
    }
    this.answerSession(session, context);
  }

  bound(version = Infinity): Bound {
    return {
      name: "identities",
      count: this.identities.size,
      max: sizeIn(version, this.limits, "identitiesMax"),
    };
  }

  /** Lists the identities and the sessions, which are replaced and never changed. */
  rows(): Iterable<object>[] {
    return [this.identities.values(), this.sessions.values()];
  }

  write(writer: StateWriter, version: number, rows: Iterable<object>[] = this.rows()): void {
    if (version < SIGN_INS) return;
    identities.write(writer, version, numbered(rows[0] as Iterable<Identity>));
    browserSessions.write(writer, version, numbered(rows[1] as Iterable<BrowserSession>));
  }

  read(reader: StateReader, version: number): void {
    if (version < SIGN_INS) return;
    for (const one of identities.read(reader, version)) this.setIdentity(one);
    for (const { nth: _nth, ...one } of browserSessions.read(reader, version)) this.addSession(one);
  }

  private addSession(session: BrowserSession): void {
    this.sessions.set(session.sessionId, session);
    this.sessionsHeld.add(session.holderId, 1);
  }

  /** Forgets the oldest sessions. */
  private forgetSessionsWhile(isDue: (oldest: BrowserSession) => boolean): void {
    for (const oldest of this.sessions.values()) {
      if (!isDue(oldest)) return;
      this.sessions.delete(oldest.sessionId);
      this.sessionsHeld.add(oldest.holderId, -1);
    }
  }

  private endAll(isMeant: (session: BrowserSession) => boolean): number {
    const meant = [...this.sessions.values()].filter((session) => !session.isEnded && isMeant(session));
    for (const session of meant) this.sessions.set(session.sessionId, { ...session, isEnded: true });
    return meant.length;
  }

  private setIdentity(one: Identity): void {
    const { kind, identity, principalId, label, publicKey } = one;
    const name = nameOf(one);
    const owned = this.ownedBy(one.principalId);
    if (!owned.includes(name)) this.identitiesByOwner.set(one.principalId, owned.concat(name));
    this.identities.set(name, {
      kind,
      identity,
      principalId,
      label,
      publicKey: publicKey.length === 0 ? NO_KEY : publicKey,
    });
  }

  private ownedBy(principalId: number): readonly string[] {
    return this.identitiesByOwner.get(principalId) ?? [];
  }

  private answerSession(session: BrowserSession, context: Context): void {
    const { kind, identity, endsAt, beganAtUs } = session;
    const principalId = this.ownerOf(session);
    const { roles = 0, isEnabled = false, name = "" } = this.owners.get(principalId) ?? {};
    this.sessionDetails.reply(context).set({
      principalId,
      roles: isEnabled ? roles : 0,
      kind,
      endsAt,
      identity,
      name,
      ...(beganAtUs > 0 && { beganAtUs }),
    });
  }

  private answerChange(principalId: number, context: Context): void {
    this.stored.reply(context).principalId = principalId;
    this.changed.publish(context).principalId = principalId;
  }
}

/** Shared, because even an empty array takes more memory than the rest of an identity. */
const NO_KEY = new Uint8Array(0);

type Named = Pick<Identity, "kind" | "identity">;

const nameOf = (one: Named): string => `${one.kind} ${sameForm(one)}`;

/** Writes a mail address in lower case, as mail services compare them. Letters beyond ASCII stay as they are. */
function sameForm({ kind, identity }: Named): string {
  if (kind !== IdentityKind.Mail || isEncrypted(identity)) return identity;
  return identity.trim().replace(/[A-Z]/g, (letter) => letter.toLowerCase());
}

/** Returns the form in which an email address or a provider's account is encrypted; "" if it is not valid. */
export function canonicalIdentity(named: Named): string {
  const identity = sameForm(named);
  return isValid({ ...named, identity, publicKey: NO_KEY }) ? identity : "";
}

function isValid({ kind, identity, publicKey }: Named & Pick<Identity, "publicKey">): boolean {
  if (kind === IdentityKind.Mail) return /^[^\s@]+@[^\s@]+$/.test(identity);
  if (kind === IdentityKind.Provider) return /^https?:\/\/\S+ \S/.test(identity);
  return identity !== "" && publicKey.length > 0;
}

function numbered<One>(all: Iterable<One>): (One & { readonly nth: number })[] {
  return Array.from(all, (one, at) => ({ nth: at + 1, ...one }));
}
