import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { Service } from "@lockstep/domain/contract/context";
import { SYSTEM_SCHEMA_ID, SystemRejection } from "@lockstep/domain/contract/errors/system-rejections";
import { clockId } from "@lockstep/domain/contract/values/restored-ids";
import { applyReport } from "../effects/effect-commands.ts";
import { commandHeaderBytes } from "../log/batches/batch.ts";
import type { LinkCommands } from "../remote-services/link-commands.ts";
import type { ServiceCalls } from "./services/service-calls.ts";
import type { MachineContext } from "./services/service-context.ts";
import type { ServedService } from "./services/service-table.ts";
import { EACH_ITS_OWN, NOT_ADDED, REMOVED, type VersionStep } from "./services/service-versions.ts";
import type { Session } from "./tables/session.ts";
import type { Skips } from "./tables/skips.ts";
import type { StateMachine } from "./state-machine.ts";
import {
  decodeActivateVersion,
  decodeAddKey,
  decodeCloseSession,
  decodeEffectReport,
  decodeExpireKeys,
  decodeGiveUpKeys,
  decodeOpenSession,
  decodeRestoredEpoch,
  decodeSkipCommand,
  decodeUseKey,
  encodeDone,
  encodeRejected,
  encodeSessionClosed,
  encodeSessionOpened,
  schemaIdOf,
  SystemTemplate,
  templateIdOf,
} from "./system-messages.ts";
import { VersionUnsupportedError } from "./version-unsupported-error.ts";

/** Rate of `nextId` that a restore allows for. Ids stay below 2^49, the range of a partition, until the year 2148. */
const IDS_PER_SECOND = 100_000;

/** Thrown when the log skips a position that this machine has applied: only a rebuild can follow it. */
export class SkipUnknownError extends CodedError {
  constructor(position: number) {
    super(
      "SKIP_UNKNOWN",
      `position ${position} is to be skipped, but was applied here; rebuild from the log with its skips`,
    );
  }
}

/** Applies commands of schema 0, which come in runs of session 0. Cold path: plain values. */
export class SystemCommands {
  /** Position up to which the state was loaded; earlier skips are in it already. */
  loadedPosition = 0;

  constructor(
    private readonly machine: StateMachine,
    private readonly context: MachineContext,
    private readonly skips: Skips,
    private readonly calls: ServiceCalls,
    private readonly links: LinkCommands,
  ) {}

  /** @param offset offset of the command header */
  apply(view: DataView, offset: number): void {
    const message = messageOffset(view, offset);
    if (schemaIdOf(view, message) !== SYSTEM_SCHEMA_ID) {
      this.reject(SystemRejection.SESSION_UNKNOWN, 0); // This is a service's command without a session.
      return;
    }
    switch (templateIdOf(view, message)) {
      case SystemTemplate.OpenSession:
        this.openSession(view, message);
        return;
      case SystemTemplate.CloseSession:
        this.closeSession(view, message, true);
        return;
      case SystemTemplate.TimePassed:
        this.reply(encodeDone()); // Due timers have fired before it.
        return;
      case SystemTemplate.SkipCommand:
        this.skipCommand(view, message);
        return;
      case SystemTemplate.ActivateVersion:
        this.activateVersion(view, message);
        return;
      case SystemTemplate.TakeSnapshot:
        this.machine.isSnapshotWanted = true;
        this.reply(encodeDone());
        return;
      case SystemTemplate.Restored:
        this.restored(decodeRestoredEpoch(view, message));
        return;
      case SystemTemplate.EffectReport:
        this.reportEffect(view, message, true);
        return;
      case SystemTemplate.ResumeEffects:
        this.resumeEffects();
        return;
      case SystemTemplate.AddKey:
      case SystemTemplate.UseKey:
      case SystemTemplate.ExpireKeys:
      case SystemTemplate.GiveUpKeys:
        this.changeKeys(view, message);
        return;
      case SystemTemplate.OpenLink:
      case SystemTemplate.LinkOpened:
      case SystemTemplate.LinkReply:
        this.links.apply(view, message, this.answer, true);
        return;
      default:
        this.reject(SystemRejection.UNKNOWN_SCHEMA, SYSTEM_SCHEMA_ID);
    }
  }

  /**
   * Answers a command that the log skips. A session is closed all the same, a link continues and an effect ends, without
   * calling the services: otherwise nothing could close the session or answer later requests, and the effect would run again.
   */
  skip(view: DataView, offset: number): void {
    const message = messageOffset(view, offset);
    const templateId = schemaIdOf(view, message) === SYSTEM_SCHEMA_ID ? templateIdOf(view, message) : 0;
    switch (templateId) {
      case SystemTemplate.CloseSession:
        this.closeSession(view, message, false);
        return;
      case SystemTemplate.EffectReport:
        this.reportEffect(view, message, false);
        return;
      case SystemTemplate.OpenLink:
      case SystemTemplate.LinkReply:
        this.links.apply(view, message, this.answer, false);
        return;
      case SystemTemplate.UseKey:
      case SystemTemplate.ExpireKeys:
      case SystemTemplate.GiveUpKeys:
        this.changeKeys(view, message); // They call no service, and later commands rely on them.
        return;
      default:
        this.reject(SystemRejection.SKIPPED, this.context.position);
    }
  }

  private openSession(view: DataView, message: number): void {
    const { sessions } = this.machine;
    const open = decodeOpenSession(view, message);
    const existing = sessions.find(open.nonce);
    if (existing !== undefined) {
      if (existing.principalId === open.principalId) this.replyOpened(existing);
      else this.reject(SystemRejection.NONCE_TAKEN);
      return;
    }
    if (sessions.isFull) {
      this.reject(SystemRejection.SESSIONS_FULL, sessions.count);
      return;
    }
    const replyRingBytes = sessions.grantableBytes(open.replyRingBytes);
    const { principalId, roles, timeoutMs, nonce } = open;
    const id = this.context.position;
    const session = sessions.open({ id, principalId, roles, timeoutMs, nonce, replyRingBytes });
    this.notifyServices(session, (service) => service.onSessionOpened(this.context));
    this.replyOpened(session);
  }

  private closeSession(view: DataView, message: number, tell: boolean): void {
    const { sessions } = this.machine;
    const { sessionId, reason } = decodeCloseSession(view, message);
    const session = sessions.get(sessionId);
    if (session === undefined) {
      this.reject(SystemRejection.SESSION_UNKNOWN, sessionId);
      return;
    }
    if (tell) this.notifyServices(session, (service) => service.onSessionClosed(this.context));
    sessions.close(session);
    this.reply(encodeSessionClosed({ sessionId, reason }));
  }

  private skipCommand(view: DataView, message: number): void {
    const skip = decodeSkipCommand(view, message);
    if (skip.position >= this.context.position) {
      this.reject(SystemRejection.SKIP_NOT_EARLIER, skip.position);
      return;
    }
    const isInState = skip.position <= this.loadedPosition || this.skips.has(skip);
    if (!isInState) throw new SkipUnknownError(skip.position);
    this.reply(encodeDone());
  }

  private activateVersion(view: DataView, message: number): void {
    const step = decodeActivateVersion(view, message);
    if (step.schemaId !== SYSTEM_SCHEMA_ID) {
      this.activateOfService(step);
      return;
    }
    const { version } = step;
    const { machine, context } = this;
    if (version <= machine.version) {
      this.reject(SystemRejection.VERSION_NOT_HIGHER, machine.version);
      return;
    }
    machine.countTogether(version, context.position);
    this.notifyServices(undefined, (service) => service.onVersionActivated?.(context));
    this.reply(encodeDone());
  }

  /**
   * Activates a version of one service. After the first such step, each service has a version of its own. The service
   * passes through each version on the way.
   */
  private activateOfService({ schemaId, from, version }: VersionStep): void {
    const { machine, context } = this;
    const served = machine.services.find(schemaId);
    if (served === undefined) {
      if (from === NOT_ADDED) throw VersionUnsupportedError.ofMissing(schemaId, context.position);
      this.reject(SystemRejection.UNKNOWN_SCHEMA, schemaId);
      return;
    }
    if (from !== served.version || version < from) {
      this.reject(SystemRejection.VERSION_NOT_HIGHER, served.version);
      return;
    }
    const { supported, service } = served;
    if (version === REMOVED && service.optional !== undefined) {
      machine.services.setVersion(schemaId, REMOVED);
      machine.timers.cancelAllOf(schemaId);
      machine.effects.removeAllOf(schemaId);
      this.reply(encodeDone());
      return;
    }
    if (version > supported.version) {
      throw new VersionUnsupportedError(version, supported.version, context.position, service.name);
    }
    // A step may pass through retired versions, as in a new cluster: no command meets them.
    served.refuseRetired(version, context.position);
    machine.version = EACH_ITS_OWN;
    while (served.version < version) {
      machine.services.setVersion(schemaId, served.version + 1);
      this.notifyServices(undefined, (each) => each.onVersionActivated?.(context), [served]);
    }
    this.reply(encodeDone());
  }

  /** Moves the ids of the cluster, and lets the services move theirs, beyond those that the lost time gave out. */
  private restored(epoch: number): void {
    const { context } = this;
    const { ids, effects } = this.machine;
    if (epoch !== 0) {
      effects.epoch = epoch;
      effects.isPaused = true;
    }
    ids.lastId = Math.max(ids.lastId, clockId(context, IDS_PER_SECOND));
    this.notifyServices(undefined, (service) => service.onRestored?.(context));
    this.reply(encodeDone());
  }

  private changeKeys(view: DataView, message: number): void {
    const { keys } = this.machine;
    const { now } = this.context;
    const templateId = templateIdOf(view, message);
    if (templateId === SystemTemplate.AddKey) keys.add(decodeAddKey(view, message));
    else if (templateId === SystemTemplate.UseKey) keys.use(decodeUseKey(view, message), now);
    else if (templateId === SystemTemplate.ExpireKeys) keys.expire(decodeExpireKeys(view, message), now);
    else {
      const { keyringId, numbers } = decodeGiveUpKeys(view, message);
      keys.giveUp(keyringId, numbers);
    }
    this.reply(encodeDone());
  }

  private resumeEffects(): void {
    const { effects } = this.machine;
    effects.isPaused = false;
    if (effects.lastId === 0) effects.epoch = 0; // Snapshots have nothing of an unused table.
    this.reply(encodeDone());
  }

  private reportEffect(view: DataView, message: number, tell: boolean): void {
    const { machine, context } = this;
    const report = decodeEffectReport(view, message);
    const delivery = applyReport(machine.effects, machine.services, report, context.now);
    if (delivery === "stale") {
      this.reject(SystemRejection.EFFECT_MOVED_ON, report.effectId);
      return;
    }
    if (delivery !== undefined && tell) {
      const { served, outcome } = delivery;
      this.notifyServices(undefined, (service) => service.onEffect?.(outcome, context), [served]);
    }
    this.reply(encodeDone());
  }

  /** Notifies the services. They may publish and set timers, but the reply is the cluster's. */
  private notifyServices(
    session: Session | undefined,
    tell: (service: Service) => void,
    services: readonly ServedService[] = this.machine.services.served,
  ): void {
    const { context } = this;
    context.sessionId = session?.id ?? 0;
    context.principalId = session?.principalId ?? 0;
    context.roles = session?.roles ?? 0;
    context.replies.closed = true;
    for (const served of services) {
      context.enter(served);
      tell(served.service);
      if (this.calls.count > 0) this.calls.run();
    }
    context.replies.closed = false;
  }

  private replyOpened(session: Session): void {
    const { id, nonce, timeoutMs } = session;
    const replyRingBytes = session.replies.limitBytes;
    this.reply(encodeSessionOpened({ sessionId: id, nonce, timeoutMs, replyRingBytes }));
  }

  private readonly answer = (code?: SystemRejection, value?: number): void => {
    if (code === undefined) this.reply(encodeDone());
    else this.reject(code, value);
  };

  private reject(code: SystemRejection, value?: number): void {
    this.reply(encodeRejected({ schemaId: SYSTEM_SCHEMA_ID, code, value }));
  }

  private reply(message: Uint8Array): void {
    const { replies } = this.context;
    const offset = replies.claim(message.length);
    replies.bytes.set(message, offset);
  }
}

function messageOffset(view: DataView, commandOffset: number): number {
  return commandOffset + commandHeaderBytes(view.getUint8(commandOffset + 2));
}
