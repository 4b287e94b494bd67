import type { NodeCore } from "./node-parts.ts";
import type { Activation, ActivationPolicy } from "../members/activation.ts";
import { SessionWatch } from "../client-protocol/session-watch.ts";
import { versionsActivatedFrom } from "../state-machine/replay.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";
import {
  CloseReason,
  encodeCloseSession,
  encodeRestored,
  encodeTimePassed,
  encodeVersionStep,
} from "../state-machine/system-messages.ts";

const SESSION_CHECK_MS = 500;
const ACTIVATION_CHECK_MS = 100;
/** Longest time for which the first leader of a new cluster waits to meet every voter. */
const MEETING_MS_MAX = 2_000;

interface LeaderTasksParts extends NodeCore {
  readonly activation: Activation;
  readonly activate: ActivationPolicy;
  readonly restoredPosition: number | undefined;
  /** Returns an integer in [0, bound). */
  readonly random: (bound: number) => number;
}

/** Appends the leader's own commands, which have no client: passing time, ended sessions, new versions, a restore. */
export class LeaderTasks {
  private readonly sessions = new SessionWatch();
  private tookOverMs = 0;
  private sessionsCheckedMs = 0;
  private activationCheckedMs = 0;

  constructor(private readonly parts: LeaderTasksParts) {}

  /** Begins to lead. */
  takeOver(nowMs: number): void {
    this.tookOverMs = nowMs;
    this.sessions.takeOver();
    this.sessionsCheckedMs = nowMs;
    const { activation, builder, log, logger, raft, restoredPosition, sequencer } = this.parts;
    activation.takeOver(versionsActivatedFrom(log, raft.appliedIndex + 1));
    const isRestored = sequencer.lastPosition === restoredPosition;
    if (isRestored) {
      logger.info({ position: restoredPosition }, "the cluster was restored: ids jump beyond the lost ones");
      builder.addOwn(encodeRestored(1 + this.parts.random(2 ** 30)));
    }
    this.activateWhatMayBe(nowMs);
  }

  /**
   * True while commands are not sequenced yet: the first one decides with which version the log begins, and a voter
   * that has not connected yet may support the highest.
   */
  isMeetingVoters(nowMs: number): boolean {
    return this.isNewLog && !this.parts.activation.hasMetVoters && nowMs - this.tookOverMs < MEETING_MS_MAX;
  }

  /** Notes a message of a session. Hot path: once per run. */
  onSessionActive(sessionId: number, nowMs: number): void {
    this.sessions.onActive(sessionId, nowMs);
  }

  /**
   * Appends the commands that are due. Called once per turn, before the open batch is sealed, unless the apply has
   * stopped.
   *
   * @param timeUs present cluster time
   */
  work(machine: StateMachine, nowMs: number, timeUs: number): void {
    const { builder, logger } = this.parts;
    const uncheckedMs = nowMs - this.sessionsCheckedMs;
    if (uncheckedMs >= SESSION_CHECK_MS) {
      if (uncheckedMs >= 2 * SESSION_CHECK_MS) this.sessions.takeOver(); // The stall was this process's, not the clients' silence.
      this.sessionsCheckedMs = nowMs;
      this.sessions.check(machine.sessions, nowMs, (sessionId) => {
        logger.info({ sessionId }, "the session timed out and was closed");
        builder.addOwn(encodeCloseSession({ sessionId, reason: CloseReason.Timeout }));
      });
    }
    if (this.isNewLog || nowMs - this.activationCheckedMs >= ACTIVATION_CHECK_MS) {
      this.activationCheckedMs = nowMs;
      this.activateWhatMayBe(nowMs);
    }
    if (this.isTimerDue(machine, timeUs)) builder.addOwn(encodeTimePassed());
  }

  /** True if the log has no commands. */
  private get isNewLog(): boolean {
    return this.parts.sequencer.lastPosition === 0;
  }

  /**
   * Activates versions that all voters support. A log without commands begins with the highest versions, because no
   * older build needs to continue it.
   */
  private activateWhatMayBe(nowMs: number): void {
    const { isNewLog } = this;
    const { activate, activation, applier, builder, logger } = this.parts;
    if (activate !== "auto" && !isNewLog) return;
    // A build that has retired a service's first version can apply no other command before these.
    const isForced = isNewLog && applier.machine.services.retired !== undefined;
    if (isForced && this.isMeetingVoters(nowMs)) return;
    const steps = isForced
      ? activation.ownSteps
      : isNewLog
        ? activation.initialSteps
        : activation.possibleSteps;
    if (steps.length === 0) return;
    activation.onProposed(steps);
    logger.info({ steps }, "the voters support higher versions of services: they are activated");
    if (isForced) builder.addOwnFirst(steps.map(encodeVersionStep));
    else for (const step of steps) builder.addOwn(encodeVersionStep(step));
  }

  /** True if a timer or an expiry is due, and no command that would bring it about is under way. */
  private isTimerDue(machine: StateMachine, timeUs: number): boolean {
    const { builder, raft, sequencer } = this.parts;
    if (machine.nextWakeUs > timeUs || !builder.isEmpty) return false;
    const isUnderWay = raft.lastIndex > raft.appliedIndex;
    return !isUnderWay || sequencer.lastTimeUs < machine.nextWakeUs;
  }
}
