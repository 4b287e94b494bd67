import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { DAY_US } from "@lockstep/domain/contract/values/wall-clock";
import type { AdminReply, AdminRequest } from "../client/admin-messages.ts";
import type { PersonalOptions } from "../node/node-options.ts";
import type { NodeCore } from "../node/node-parts.ts";
import { encodeGiveUpKeys } from "../state-machine/system-messages.ts";
import { KEY_USES_VERSION, type KeyAssignment } from "./key-assignment.ts";
import type { KeyringKeeper } from "./keyring-keeper.ts";
import { checksumsOf } from "./keyring-repair.ts";
import type { Keyring } from "./keyring.ts";

type Request<Ask> = Extract<AdminRequest, { ask: Ask }>;

/** Returns the reply once there is one. It is called in each turn, while the node leads. */
export type KeyringAnswer = () => AdminReply | undefined;

interface KeyringRequestsParts extends Pick<NodeCore, "applier" | "builder" | "logger"> {
  readonly keeper: KeyringKeeper;
  readonly assignment: KeyAssignment;
  readonly courier: PersonalOptions["courier"];
  readonly nowMs: () => number;
}

const NUMBERS_PER_COMMAND = 10_000;
const PROPOSAL_MS = 5_000;

/** Answers the requests of members and operators about the keyring. All methods throw CodedError, or the system's errors. */
export class KeyringRequests {
  constructor(private readonly parts: KeyringRequestsParts) {}

  fetch({ keyringId, page }: Request<"fetchKeyring">): AdminReply {
    const keyring = this.keyringWith(keyringId);
    if (page !== undefined) return { keyring: this.parts.courier.wrap(keyring.bytesOf(page)), page };
    // A build of version 4 takes the whole file, and would take its holes for erasures.
    if (keyring.damagedPages.size > 0) throw new CodedError("NO_KEYRING", "its keyring is damaged");
    const pages = Array.from({ length: keyring.pageCount }, (_, each) => each);
    return { keyring: this.parts.courier.wrap(keyring.bytesOf(...pages)) };
  }

  checksums({ keyringId, page }: Request<"compareKeyring">): AdminReply {
    const keyring = this.keyringWith(keyringId);
    const last = Math.max(this.parts.applier.machine.keys.count, keyring.storedCount) + 1;
    return { checksums: checksumsOf(keyring, page, last) };
  }

  store({ keyring }: Request<"storeKeyring">): AdminReply {
    this.parts.keeper.take(this.parts.courier.unwrap(keyring));
    return { done: true };
  }

  /** Destroys the keys that this leader lacks, and could not get from any member. */
  giveUp({ isAccepted }: Request<"giveUpKeys">): KeyringAnswer {
    const { applier, builder, keeper, logger, nowMs } = this.parts;
    if (!keeper.isLacking) {
      throw new CodedError("NO_KEYS_LOST", "the leader has all keys, and repairs the other nodes");
    }
    if (keeper.failure === undefined) {
      throw new CodedError(
        "KEYRING_PENDING",
        "the leader is asking the members for the keys: try again in a few seconds",
      );
    }
    this.checkVersion();
    const { keyringId, owners } = applier.machine.keys;
    const lost = keeper.lostKeys;
    const reply = { changed: { count: lost === "all" ? owners.size : lost.length } };
    if (!isAccepted) return () => reply;
    logger.warn(reply.changed, "an operator gives up lost keys: their personal data read as erased");
    if (lost !== "all") {
      for (let at = 0; at < lost.length; at += NUMBERS_PER_COMMAND) {
        builder.addOwn(encodeGiveUpKeys({ keyringId, numbers: lost.slice(at, at + NUMBERS_PER_COMMAND) }));
      }
      return () => (applier.machine.keys.isDestroyed(lost.at(-1)!) ? reply : undefined);
    }
    const deadlineMs = nowMs() + PROPOSAL_MS;
    let successor: Keyring | undefined;
    return () => {
      if (successor !== undefined) return applier.machine.keys.keyringId === keyringId ? undefined : reply;
      if (keeper.lostKeys !== "all") {
        throw new CodedError("NO_KEYS_LOST", "the keyring is back: nothing was given up");
      }
      if (nowMs() > deadlineMs) {
        throw new CodedError("NO_KEYRING", `no majority has taken a new keyring: ${keeper.failure}`);
      }
      successor = keeper.propose();
      if (successor !== undefined) builder.addOwn(encodeGiveUpKeys({ keyringId: successor.id, numbers: [] }));
      return undefined;
    };
  }

  /** Destroys the keys that no command has used for so long. */
  expire({ unusedDays, isAccepted }: Request<"expireKeys">): KeyringAnswer {
    const { applier, assignment, logger } = this.parts;
    if (!assignment.notesUses) throw needsVersion();
    // A use is noted once a day.
    const beforeUs = Math.max(0, applier.machine.clusterTimeUs - (unusedDays + 1) * DAY_US);
    const expiry = { beforeUs, isProvisionalOnly: false };
    const reply = { changed: { count: applier.machine.keys.expiring(expiry).length } };
    if (!isAccepted || reply.changed.count === 0) return () => reply;
    logger.warn({ unusedDays, ...reply.changed }, "an operator destroys the keys that are no longer used");
    let isAppended = false;
    return () => {
      isAppended ||= assignment.expire(expiry);
      return isAppended && assignment.isReady() ? reply : undefined;
    };
  }

  private keyringWith(keyringId: number): Keyring {
    const keyring = this.parts.keeper.keyringWith(keyringId);
    if (keyring === undefined) throw new CodedError("NO_KEYRING", "it lacks the keyring, too");
    return keyring;
  }

  /** An application without the access service has no version to activate. */
  private checkVersion(): void {
    const { ownVersion } = this.parts.applier.machine;
    if (ownVersion !== 0 && ownVersion < KEY_USES_VERSION) throw needsVersion();
  }
}

function needsVersion(): CodedError {
  const message = `this needs version ${KEY_USES_VERSION} of the access service: see lockstep upgrade`;
  return new CodedError("VERSION_UNSUPPORTED", message);
}
