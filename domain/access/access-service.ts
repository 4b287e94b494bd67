import {
  type ArrayCopier,
  type Bound,
  type Context,
  Role,
  type StateReader,
  type StateWriter,
} from "../contract/context.ts";
import {
  flag,
  key,
  number,
  storedAs,
  StoredEntity,
  type StoredIn,
  text,
} from "../contract/services/state/stored-entity.ts";
import { IDEMPOTENCY_RATES } from "./access-contract.ts";
import {
  type AccessHandlers,
  type Decoder,
  encoders,
  IdentityKind,
  RejectionCode,
} from "./access-messages.ts";
import { type ApiKeyLimits, ApiKeys } from "./api-keys.ts";
import { type FixSessionLimits, FixSessions, type FixSessionsCopy } from "./fix-sessions.ts";
import type { EnteredText, TextHandling } from "../contract/values/personal.ts";
import { SHARES, TICKET_OFFICE_ROLES, RESERVED_PRINCIPALS } from "./access-versions.ts";
import { isExtensionPrincipal } from "../contract/services/extensions/extension-numbers.ts";
import { FormerTexts } from "./former-texts.ts";
import { NoticeAddresses } from "./notice-addresses.ts";
import { IDENTITY_KEY, isStaff } from "./personal-texts.ts";
import { FIRST_SIGNED_UP_ID } from "../contract/values/principal-ids.ts";
import { canonicalIdentity, type SignInLimits, SignIns } from "./sign-ins.ts";
import { publicPartOf, sizeIn, tableSizes } from "./table-sizes.ts";

/** Limits that bound memory and the size of replies. */
export interface AccessLimits extends ApiKeyLimits, SignInLimits {
  readonly principalsMax: number;
  readonly fix?: FixSessionLimits;
}

export const accessLimits: AccessLimits = {
  ...tableSizes,
  apiKeysPerPrincipalMax: 1_000,
  identitiesPerPrincipalMax: 50,
  browserSessionsMax: 200_000,
};

const principals = new StoredEntity("principal", {
  principalId: key,
  name: text,
  subject: text,
  /** Bit set of `Role`. */
  roles: number,
  isEnabled: storedAs("enabled", flag),
});
type Principal = Readonly<StoredIn<typeof principals>>;

/** Present once an operator has set it. */
const idempotency = new StoredEntity("idempotencyRate", { keysPerSecond: key });

interface AccessCopy {
  readonly keysPerSecond: number | undefined;
  /** In the order of `tables`. */
  readonly tables: readonly (readonly object[])[];
  readonly fix: FixSessionsCopy;
}

const listMax = 100;
/** Higher ids are left to gateways, for visitors without an entry, such as the guests of a site. */
const signedUpIdEnd = 2 ** 30;

/**
 * Principals of the cluster. Their API keys, sign-ins and FIX sessions have classes of their own.
 *
 * Invariant: once an enabled operator exists, there always is one. Cold path.
 */
export class Access implements Omit<
  AccessHandlers,
  keyof ApiKeys | keyof SignIns | keyof FixSessions | keyof NoticeAddresses
> {
  readonly handledBy: readonly [ApiKeys, SignIns, FixSessions, NoticeAddresses];
  readonly sharesSince: number = SHARES;
  private readonly limits: AccessLimits;
  private readonly principals = new Map<number, Principal>();
  private readonly principalIdBySubject = new Map<string, number>();
  private readonly former = new FormerTexts();
  /** Ascending. */
  private readonly principalIds: number[] = [];
  /** The active version, for `bounds`, once an activation or a snapshot has named it. */
  private version = Infinity;
  /** Set in the snapshot's thread only. */
  private adopted: AccessCopy | undefined;
  private keysPerSecond: number | undefined;
  private operatorCount = 0;
  private nextSignedUpId = FIRST_SIGNED_UP_ID;
  private readonly principalStored = new encoders.PrincipalStored();
  private readonly principalDetails = new encoders.PrincipalDetails();
  private readonly principalList = new encoders.PrincipalList();
  private readonly principalChanged = new encoders.PrincipalChanged();

  constructor(limits: AccessLimits = accessLimits) {
    this.limits = limits;
    const notices = new NoticeAddresses(
      (principalId) => this.handledBy[1].mailOf(principalId),
      (context, principalId, mail) => this.former.add(context, principalId, mail),
      (identity) => this.handledBy[1].ownerOf({ kind: IdentityKind.Mail, identity }),
    );
    this.handledBy = [
      new ApiKeys(this.principals, limits),
      new SignIns(this.principals, limits, (principalId, identity, context) => {
        this.former.add(context, principalId, identity);
        this.former.add(context, principalId, notices.forget(principalId, identity));
      }),
      new FixSessions(limits.fix),
      notices,
    ];
  }

  /** Returns the roles of a principal: none if it is disabled, undefined if it is unknown. */
  rolesOf(principalId: number): number | undefined {
    const principal = this.principals.get(principalId);
    return principal?.isEnabled === false ? 0 : principal?.roles;
  }

  /** Follows the rules in personal-texts.ts. An identity or subject that the state has in plain text is looked up as such. */
  beforeEncryption({ path, text, sibling }: EnteredText): TextHandling {
    const principalId = sibling("principalId") as number | undefined;
    const roles = (sibling("roles") as number | undefined) ?? this.principals.get(principalId ?? 0)?.roles;
    const getsKey = !isStaff(roles);
    const kind = (sibling("kind") as IdentityKind | undefined) ?? IdentityKind.Mail;
    const canonical = (identity: string): string =>
      kind === IdentityKind.Passkey ? identity : canonicalIdentity({ kind, identity });
    const field = path.slice(path.lastIndexOf(".") + 1);
    if (field === "name" || field === "label") {
      const identity = canonical(String(sibling("identity") ?? sibling("mail") ?? ""));
      const of =
        principalId === undefined
          ? ([IDENTITY_KEY, identity] as const)
          : (["principalId", principalId] as const);
      return { isPlain: !getsKey, of };
    }
    if (field === "subject") {
      return { isPlain: this.principalIdBySubject.has(text), getsKey, of: [IDENTITY_KEY, text] };
    }
    const identity =
      canonical(text) || (/^(SetNoticeAddress|NoticeRecipients)\.mail$/.test(path) ? text.trim() : "");
    const [, signIns] = this.handledBy;
    const isPlain = kind === IdentityKind.Passkey || signIns.ownerOf({ kind, identity }) !== 0;
    return { text: identity, isPlain, getsKey, of: [IDENTITY_KEY, identity] };
  }

  onCreatePrincipal(command: Decoder<"CreatePrincipal">, context: Context): void {
    const principalsMax = sizeIn(context.version, this.limits, "principalsMax");
    const principal: Principal = { isEnabled: true, ...command.toObject() };
    if (context.version < TICKET_OFFICE_ROLES && isOfTicketOffice(principal.roles)) {
      return context.reject(RejectionCode.Unsupported);
    }
    const { principalId } = principal;
    if (principalId === 0 || (context.version >= RESERVED_PRINCIPALS && isExtensionPrincipal(principalId))) {
      return context.reject(RejectionCode.PrincipalIdOutOfRange, principalId);
    }
    if (this.principals.has(principalId)) return context.reject(RejectionCode.PrincipalExists, principalId);
    if (this.principals.size >= principalsMax) {
      return context.reject(RejectionCode.TooManyPrincipals, principalsMax);
    }
    this.storePrincipal(principal, context);
  }

  onAddUser(command: Decoder<"AddUser">, context: Context): void {
    const { isFirst, mail, ...user } = command.toObject();
    const [[, signIns], ids] = [this.handledBy, this.principalIds];
    const principalsMax = sizeIn(context.version, this.limits, "principalsMax");
    const lastId = isFirst ? ids.at(-1) : ids[this.countBelow(FIRST_SIGNED_UP_ID) - 1];
    // Principal 1 is the first operator's, and the development key's.
    const principalId = isFirst ? 1 : (lastId ?? 1) + 1;
    if (isFirst && lastId !== undefined) return context.reject(RejectionCode.PrincipalExists, lastId);
    if (context.version < TICKET_OFFICE_ROLES && isOfTicketOffice(user.roles)) {
      return context.reject(RejectionCode.Unsupported);
    }
    if (user.name.trim() === "") return context.reject(RejectionCode.NameEmpty);
    if (principalId >= FIRST_SIGNED_UP_ID) {
      return context.reject(RejectionCode.PrincipalIdOutOfRange, principalId);
    }
    if (this.principals.size >= principalsMax) {
      return context.reject(RejectionCode.TooManyPrincipals, principalsMax);
    }
    const identity = {
      principalId,
      kind: IdentityKind.Mail,
      identity: mail,
      label: "",
      publicKey: new Uint8Array(0),
    };
    if (signIns.link(identity, context)) {
      this.storePrincipal({ principalId, subject: "", isEnabled: true, ...user }, context);
    }
  }

  onSignUp(command: Decoder<"SignUp">, context: Context): void {
    const { name, ...identity } = command.toObject();
    const principalId = this.nextSignedUpId;
    const countMax = publicPartOf(sizeIn(context.version, this.limits, "principalsMax"));
    if (name.trim() === "") return context.reject(RejectionCode.NameEmpty);
    if (this.principals.size >= countMax || principalId >= signedUpIdEnd) {
      return context.reject(RejectionCode.TooManyPrincipals, countMax);
    }
    if (this.handledBy[1].link({ ...identity, principalId }, context)) {
      this.storePrincipal({ principalId, name, roles: Role.Trader, subject: "", isEnabled: true }, context);
    }
  }

  onChangePrincipal(command: Decoder<"ChangePrincipal">, context: Context): void {
    const principal: Principal = command.toObject();
    if (context.version < TICKET_OFFICE_ROLES && isOfTicketOffice(principal.roles)) {
      return context.reject(RejectionCode.Unsupported);
    }
    const before = this.principals.get(principal.principalId);
    if (before === undefined) return context.reject(RejectionCode.UnknownPrincipal, principal.principalId);
    if (isOperator(before) && !isOperator(principal) && this.operatorCount === 1) {
      return context.reject(RejectionCode.LastOperator, principal.principalId);
    }
    this.storePrincipal(principal, context);
  }

  onErasePrincipal({ principalId }: Decoder<"ErasePrincipal">, context: Context): void {
    const [apiKeys, signIns, , notices] = this.handledBy;
    const principal = this.principals.get(principalId);
    if (isStaff(principal?.roles)) return context.reject(RejectionCode.StaffNotErased);
    this.former.add(context, principalId, notices.forget(principalId));
    if (principal === undefined) this.principalStored.reply(context).set({ principalId });
    else {
      for (const identity of signIns.identitiesOf(principalId)) {
        this.former.add(context, principalId, identity);
      }
      apiKeys.erase(principalId, context);
      signIns.erase(principalId, context);
      this.storePrincipal({ ...principal, name: "Erased", subject: "", isEnabled: false }, context);
    }
    // A former address may be another principal's by now, who must still be able to sign in.
    const isInUse = (identity: string): boolean =>
      this.principalIdBySubject.has(identity) ||
      Object.values(IdentityKind).some((kind) => signIns.ownerOf({ kind, identity }) !== 0);
    for (const value of this.former.take(principalId, isInUse)) context.erase?.(value);
    context.erase?.({ principalId });
  }

  onSetIdempotencyRate({ keysPerSecond }: Decoder<"SetIdempotencyRate">, context: Context): void {
    if (keysPerSecond < IDEMPOTENCY_RATES.min || keysPerSecond > IDEMPOTENCY_RATES.max) {
      return context.reject(RejectionCode.RateOutOfRange, keysPerSecond);
    }
    this.keysPerSecond = keysPerSecond;
    new encoders.IdempotencyRateSet().reply(context).set({ keysPerSecond });
  }

  idempotencyRate(): number | undefined {
    return this.keysPerSecond;
  }

  onPrincipal(query: Decoder<"Principal">, context: Context): void {
    const { principalId } = query;
    const mayAsk = (context.roles & (Role.Operator | Role.Gateway)) !== 0;
    if (!mayAsk && principalId !== context.principalId) return context.reject(RejectionCode.Forbidden);
    const principal = this.principals.get(principalId);
    if (principal === undefined) return context.reject(RejectionCode.UnknownPrincipal, principalId);
    this.principalDetails.reply(context).set(principal);
  }

  onPrincipalBySubject(query: Decoder<"PrincipalBySubject">, context: Context): void {
    const principal = this.principals.get(this.principalIdBySubject.get(query.subject) ?? 0);
    if (principal === undefined) return context.reject(RejectionCode.UnknownPrincipal);
    this.principalDetails.reply(context).set(principal);
  }

  onPrincipals(query: Decoder<"Principals">, context: Context): void {
    const after = query.hasAfterPrincipalId ? query.afterPrincipalId : 0;
    const first = this.countBelow(after + 1);
    const principals = this.principalIds.slice(first, first + listMax).map((id) => this.principals.get(id)!);
    this.principalList.reply(context).set({ isLast: first + listMax >= this.principals.size, principals });
  }

  onVersionActivated({ version }: Context): void {
    this.version = version;
  }

  bounds(): readonly Bound[] {
    const [apiKeys, signIns] = this.handledBy;
    const { size } = this.principals;
    return [
      { name: "principals", count: size, max: sizeIn(this.version, this.limits, "principalsMax") },
      apiKeys.bound(this.version),
      signIns.bound(this.version),
    ];
  }

  takeSnapshot(writer: StateWriter, version: number): void {
    const [apiKeys, signIns, fix, notices] = this.handledBy;
    const [own, ofKeys, ofNotices, former, ...ofSignIns] = this.adopted?.tables ?? this.tables();
    principals.write(writer, version, own as Iterable<Principal>);
    apiKeys.write(writer, version, ofKeys);
    signIns.write(writer, version, ofSignIns);
    fix.write(writer, version, this.adopted?.fix);
    notices.write(writer, version, ofNotices);
    this.former.write(writer, version, former);
    const { keysPerSecond } = this;
    idempotency.write(writer, version, keysPerSecond === undefined ? [] : [{ keysPerSecond }]);
  }

  /** Writing a million customers between two commands would stop the node for many seconds. */
  copyState({ isEstimate }: ArrayCopier): unknown {
    if (isEstimate === true) return undefined;
    return {
      keysPerSecond: this.keysPerSecond,
      tables: this.tables().map((rows) => [...rows]),
      fix: this.handledBy[2].copy(),
    } satisfies AccessCopy;
  }

  adoptState(copied: unknown): void {
    this.adopted = copied as AccessCopy;
    this.keysPerSecond = this.adopted.keysPerSecond;
  }

  loadSnapshot(reader: StateReader, version: number): void {
    this.version = version;
    for (const principal of principals.read(reader, version)) this.setPrincipal(principal);
    for (const part of this.handledBy) part.read(reader, version);
    this.former.read(reader, version);
    for (const { keysPerSecond } of idempotency.read(reader, version)) this.keysPerSecond = keysPerSecond;
  }

  private tables(): Iterable<object>[] {
    const [apiKeys, signIns, , notices] = this.handledBy;
    return [this.principals.values(), apiKeys.rows(), notices.rows(), this.former.rows(), ...signIns.rows()];
  }

  private storePrincipal(principal: Principal, context: Context): void {
    const { principalId, name, subject } = principal;
    const subjectOf = this.principalIdBySubject.get(subject);
    if (name === "") return context.reject(RejectionCode.NameEmpty);
    if (subjectOf !== undefined && subjectOf !== principalId) {
      return context.reject(RejectionCode.SubjectTaken, subjectOf);
    }
    const before = this.principals.get(principalId);
    if (before?.name !== name) this.former.add(context, principalId, before?.name);
    if (before?.subject !== subject) this.former.add(context, principalId, before?.subject);
    this.setPrincipal(principal);
    this.principalStored.reply(context).principalId = principalId;
    const changed = this.principalChanged.publish(context);
    changed.principalId = principalId;
    changed.roles = principal.roles;
    changed.isEnabled = principal.isEnabled;
  }

  private setPrincipal(principal: Principal): void {
    const { principalId, subject } = principal;
    const before = this.principals.get(principalId);
    if (before === undefined) {
      this.principalIds.splice(this.countBelow(principalId), 0, principalId);
    } else {
      this.principalIdBySubject.delete(before.subject);
      if (isOperator(before)) this.operatorCount--;
    }
    if (subject !== "") this.principalIdBySubject.set(subject, principalId);
    if (isOperator(principal)) this.operatorCount++;
    if (principalId < signedUpIdEnd) this.nextSignedUpId = Math.max(this.nextSignedUpId, principalId + 1);
    this.principals.set(principalId, principal);
  }

  private countBelow(principalId: number): number {
    let low = 0;
    for (let high = this.principalIds.length; low < high;) {
      const middle = (low + high) >>> 1;
      if (this.principalIds[middle]! < principalId) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

const ticketOfficeRoles = Role.Clerk | Role.Usher | Role.Organiser;

function isOfTicketOffice(roles: number): boolean {
  return (roles & ticketOfficeRoles) !== 0;
}

function isOperator({ roles, isEnabled }: Principal): boolean {
  return isEnabled && (roles & Role.Operator) !== 0;
}
