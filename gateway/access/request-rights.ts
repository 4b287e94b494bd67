import { Role } from "@lockstep/domain/contract/context";
import type { CommandDefinition } from "@lockstep/domain/contract/contract";
import { replyNames } from "@lockstep/domain/contract/define-contract";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import type { MessageProtocol, Protocol } from "@lockstep/domain/contract/protocol";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import { fieldReader } from "../http/field-reader.ts";
import type { KeyLimits, KeyRight } from "./key-limits.ts";

/** Field by which requests, replies and the entries of their lists name an account. */
export const ACCOUNT_FIELD = "accountId";

/** Returns the active version of a service if it is known not to be the newest. */
type OlderVersionOf = (schemaId: number) => number | undefined;

interface Rule {
  readonly rightNow: () => KeyRight;
  readonly grantsAccess: boolean;
  /** Reads the account's number; undefined if the request names no account. */
  readonly accountOf: ((view: DataView, offset: number) => string) | undefined;
  /** True for a query whose reply tells which accounts it is about, or that needs no role. */
  readonly isCheckedByReply: boolean;
  /** True if the service refuses callers without a role, so that the refusal has a place in the log. */
  readonly isForRoles: boolean;
}

export interface Refusal {
  readonly reason: string;
  readonly isForRoles: boolean;
}

/** Decides which requests a key with limits may send, and which parts of the replies it may see. */
export class RequestRights {
  readonly #protocols: readonly Protocol[];
  /** Rules by message, made when a key with limits first sends it. */
  readonly #rules = new Map<MessageProtocol, Rule>();

  readonly #olderVersionOf: OlderVersionOf;

  constructor(protocols: readonly Protocol[], olderVersionOf: OlderVersionOf = () => undefined) {
    this.#olderVersionOf = olderVersionOf;
    this.#protocols = protocols;
  }

  /** @returns `undefined` if the key may send the request */
  refusal(limits: KeyLimits, message: Uint8Array): Refusal | undefined {
    const view = viewOf(message);
    const rule = this.#ruleAt(view);
    if (rule === undefined) return undefined; // The cluster refuses a message of no contract.
    const { rightNow, grantsAccess, accountOf, isCheckedByReply, isForRoles } = rule;
    const reason =
      limits.lackOf(rightNow()) ??
      (grantsAccess ? NO_GRANTS : undefined) ??
      (isCheckedByReply ? undefined : limits.lackOfAccount(accountOf?.(view, 0)));
    return reason === undefined ? undefined : { reason, isForRoles };
  }

  /** Returns true if the reply to a query has to pass `visiblePart`: the query itself names no account. */
  isCheckedByReply({ accounts }: KeyLimits, query: Uint8Array): boolean {
    return accounts.size > 0 && this.#ruleAt(viewOf(query))?.isCheckedByReply === true;
  }

  /** @returns the reply without list entries of other accounts; undefined if all of it is about another account */
  visiblePart({ accounts }: KeyLimits, reply: Uint8Array): Uint8Array | undefined {
    const view = viewOf(reply);
    const [message] = this.#find(view) ?? [];
    if (message?.kind !== "reply") return reply;
    const { fields } = message.definition;
    const lists = Object.entries(fields).flatMap(([name, field]) =>
      field.kind === "group" && ACCOUNT_FIELD in field.fields ? [name] : [],
    );
    if (lists.length === 0 && !(ACCOUNT_FIELD in fields)) return reply;
    const isVisible = (part: unknown): boolean => accounts.has(`${(part as OfAccount)[ACCOUNT_FIELD]}`);
    const body: Record<string, unknown> = { ...message.toJson(view, 0) };
    if (ACCOUNT_FIELD in fields) return isVisible(body) ? reply : undefined;
    for (const name of lists) body[name] = (body[name] as readonly unknown[]).filter(isVisible);
    const buffer = new MessageBuffer();
    message.fromJson(body, buffer);
    return buffer.message();
  }

  #find(view: DataView): readonly [MessageProtocol, Protocol] | undefined {
    const schemaId = view.getUint16(4, true);
    for (const protocol of this.#protocols) {
      const message = protocol.contract.schemaId === schemaId ? protocol.at(view, 0) : undefined;
      if (message !== undefined) return [message, protocol];
    }
    return undefined;
  }

  #ruleAt(view: DataView): Rule | undefined {
    const found = this.#find(view);
    if (found === undefined) return undefined;
    const rule = this.#rules.get(found[0]) ?? ruleOf(...found, this.#olderVersionOf);
    this.#rules.set(found[0], rule);
    return rule;
  }
}

interface OfAccount {
  readonly [ACCOUNT_FIELD]: number;
}

function ruleOf(request: MessageProtocol, { contract }: Protocol, olderVersionOf: OlderVersionOf): Rule {
  const definition = request.definition as CommandDefinition;
  const { roles = 0, grantsAccess = false, fields } = definition as Partial<CommandDefinition>;
  const hasAccount = ACCOUNT_FIELD in fields!;
  const isAboutOneAccount = replyNames(definition).every(
    (name) => ACCOUNT_FIELD in contract.replies[name].fields,
  );
  const { movesMoney = false, movesMoneySince: since } = definition;
  const [before, right] = [rightOf(request, false), rightOf(request, movesMoney)];
  return {
    rightNow: () =>
      since !== undefined && (olderVersionOf(contract.schemaId) ?? since) < since ? before : right,
    grantsAccess,
    accountOf: hasAccount ? fieldReader(contract, request, ACCOUNT_FIELD) : undefined,
    isCheckedByReply: request.kind === "query" && !hasAccount && (roles === 0 || isAboutOneAccount),
    isForRoles: roles !== 0,
  };
}

function rightOf({ kind, definition }: MessageProtocol, movesMoney: boolean): KeyRight {
  if (kind === "query") return "read";
  const { roles } = definition as CommandDefinition;
  if (movesMoney) return "moveMoney";
  return (roles & ~Role.Gateway) === Role.Operator ? "operate" : "trade"; // No key has the gateway's role.
}

const NO_GRANTS = "A key with limits may not grant access: the new credential could do more than the key.";
