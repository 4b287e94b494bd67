import { MachineContext } from "@lockstep/cluster/state-machine/services/service-context";
import { ServedService } from "@lockstep/cluster/state-machine/services/service-table";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { loadService, saveService } from "@lockstep/cluster/state-machine/state-machine-snapshot";
import { OutputBuffer, RecordStamp } from "@lockstep/cluster/state-machine/tables/outputs";
import { Timers } from "@lockstep/cluster/state-machine/tables/timers";
import type { Context, LocalServices } from "@lockstep/domain/contract/context";
import type { Extensions } from "@lockstep/domain/contract/services/extensions/extensions";
import type { RunningExtension } from "@lockstep/domain/contract/services/extensions/running-extension";

/**
 * Newest version of an extension, beside a replay that does not notice it: it has its own state and timers, and its events go
 * nowhere. If the extension runs at the start of the replay, it begins with that state.
 *
 * Its queries and reversible commands go to the replay, and the commands are undone when their handler ends.
 */
export class Trial {
  readonly extensions: Extensions;
  readonly extension: RunningExtension;
  private readonly stamp = new RecordStamp();
  private readonly outputs = new OutputBuffer(this.stamp);
  private readonly timers: Timers;
  private readonly context: MachineContext;
  private readonly served: ServedService;

  constructor(
    machine: StateMachine,
    real: ServedService,
    onError: (error: unknown, handler: string, position: number) => void,
    onTried?: (path: string) => void,
  ) {
    const running = real.service.optional as RunningExtension;
    this.extensions = running.extensions.forTrial();
    this.extension = running.twinIn(this.extensions, onTried);
    this.served = new ServedService(this.extension.service, real.supported);
    this.timers = new Timers(machine.limits.timersMax + 2 * machine.limits.timersPerCommandMax);
    if (real.isRunning) this.takeOver(machine, real);
    this.served.version = real.supported.version;
    this.extension.switchTo(this.served.version);
    const { outputs, stamp, timers } = this;
    this.context = new MachineContext({
      replies: outputs,
      events: outputs,
      stamp,
      timers,
      ids: { lastId: machine.ids.lastId },
      seed: 0,
      readOnly: false,
      onHandlerError: ({ error, handler, position }) => onError(error, handler, position),
    });
  }

  /**
   * Returns its context for a moment of the replay, after its timers that are due.
   *
   * @param isBetweenCommands unless it is, timers that may send commands wait
   */
  contextAt({ now, position, principalId, roles, local }: Context, isBetweenCommands = false): Context {
    const { context, timers } = this;
    context.enter(this.served);
    context.now = now;
    context.position = position;
    context.principalId = context.roles = 0;
    const { acts } = this.extension;
    if (acts) context.local = this.servicesOf(local!);
    for (this.clear(); (isBetweenCommands || !acts) && timers.take(now); this.clear()) {
      this.extension.service.onTimer(timers.takenKind, timers.takenKey, timers.takenPayload, context);
    }
    context.principalId = principalId;
    context.roles = roles;
    return context;
  }

  private servicesOf(real: LocalServices): LocalServices {
    return {
      depth: real.depth,
      versionOf: (schemaId) => real.versionOf(schemaId),
      hasRoom: (stepsMax) => real.hasRoom(stepsMax),
      query: (message, caller) => real.query(message, caller),
      execute: (message, caller) => real.execute(message, caller),
      markEvents: () => real.markEvents(),
      defer: (act) => real.defer((later) => act(this.contextAt(later, true))),
    };
  }

  private clear(): void {
    this.outputs.clear();
    this.stamp.step = 0;
  }

  private takeOver(machine: StateMachine, real: ServedService): void {
    this.served.version = real.version;
    loadService(this.served, saveService(machine, real));
    for (const timer of machine.timers.toSorted()) {
      if (timer.schemaId === real.service.schemaId) this.timers.restore(timer);
    }
  }
}
