import type { ArrayCopier, GradualCopy } from "@lockstep/domain/contract/context";
import type { RingPieces } from "./tables/byte-ring.ts";
import { adoptExactlyOnce, copyExactlyOnce, type ExactlyOnceCopy } from "./exactly-once-state.ts";
import { adoptEffects, copyEffects, type EffectsCopy } from "../effects/effect-state.ts";
import { adoptLinks, copyLinks, type LinkCopy } from "../remote-services/link-state.ts";
import type { ServiceTable } from "./services/service-table.ts";
import type { SessionOptions } from "./tables/session.ts";
import type { StateMachine } from "./state-machine.ts";
import { loadService, saveService, type StateSection } from "./state-machine-snapshot.ts";
import type { TimersCopy } from "./tables/timers.ts";
import type { KeyTableCopy } from "../personal/key-table.ts";

/**
 * Copy of a machine's state at one moment, for another thread to write: arrays as they lie in memory; for services
 * without arrays, the state that they write themselves. It never leaves the process.
 */
export interface StateCopy {
  readonly appliedIndex: number;
  readonly appliedPosition: number;
  readonly clusterTimeUs: number;
  readonly logBytes: number;
  readonly version: number;
  readonly lastId: number;
  readonly repliesDigest: number;
  readonly eventsDigest: number;
  readonly sessions: readonly SessionCopy[];
  readonly timers: TimersCopy;
  readonly once: ExactlyOnceCopy;
  readonly links: readonly LinkCopy[];
  readonly effects: EffectsCopy;
  readonly keys: KeyTableCopy;
  readonly versions: ServiceTable["versions"];
  /** Running services in schema order. */
  readonly services: readonly ServiceCopy[];
}

interface SessionCopy extends SessionOptions {
  readonly lastCorrelationId: number;
  readonly firstReply: number;
  readonly replyCount: number;
  readonly replies: RingPieces;
}

interface ServiceCopy {
  readonly name: string;
  /** Result of the service's `copyState`; `undefined` if it has none. */
  readonly copied: unknown;
  readonly written: StateSection | undefined;
  /** Time that the copy took, in microseconds. */
  readonly us: number;
}

/**
 * Copies the state: at the end of a batch, while nothing is applied.
 *
 * @param nowUs clock that measures how long the parts take
 */
export function copyState(machine: StateMachine, copy: ArrayCopier, nowUs: () => number): StateCopy {
  return {
    appliedIndex: machine.appliedIndex,
    appliedPosition: machine.appliedPosition,
    clusterTimeUs: machine.clusterTimeUs,
    logBytes: machine.logBytes,
    version: machine.version,
    lastId: machine.ids.lastId,
    repliesDigest: machine.outputs.repliesDigest,
    eventsDigest: machine.outputs.eventsDigest,
    sessions: Array.from(machine.sessions, (session) => ({
      id: session.id,
      principalId: session.principalId,
      roles: session.roles,
      timeoutMs: session.timeoutMs,
      nonce: session.nonce,
      replyRingBytes: session.replies.limitBytes,
      lastCorrelationId: session.lastCorrelationId,
      firstReply: session.replies.firstCorrelationId,
      replyCount: session.replies.count,
      replies: session.replies.copyState(copy),
    })),
    timers: machine.timers.copyState(copy),
    once: copyExactlyOnce(machine.once, copy),
    links: copyLinks(machine.links),
    effects: copyEffects(machine.effects),
    keys: machine.keys.copy(),
    versions: machine.services.versions,
    services: machine.services.served.map((served) => {
      const { service } = served;
      const beganUs = nowUs();
      const copied = service.copyState?.(copy);
      const written = copied === undefined ? sliced(saveService(machine, served)) : undefined;
      return { name: service.name, copied, written, us: nowUs() - beganUs };
    }),
  };
}

/** Gives a new machine the copied state, so that its `save` writes the same. It can do nothing else. */
export function adoptState(machine: StateMachine, copy: StateCopy): void {
  machine.appliedIndex = copy.appliedIndex;
  machine.appliedPosition = copy.appliedPosition;
  machine.clusterTimeUs = copy.clusterTimeUs;
  machine.logBytes = copy.logBytes;
  machine.version = copy.version;
  machine.ids.lastId = copy.lastId;
  machine.outputs.repliesDigest = copy.repliesDigest;
  machine.outputs.eventsDigest = copy.eventsDigest;
  for (const { lastCorrelationId, firstReply, replyCount, replies, ...options } of copy.sessions) {
    const session = machine.sessions.open(options);
    session.lastCorrelationId = lastCorrelationId;
    session.replies.restore(replies, firstReply, replyCount);
  }
  machine.timers.adoptState(copy.timers);
  adoptExactlyOnce(machine.once, copy.once);
  adoptLinks(machine.links, copy.links);
  adoptEffects(machine.effects, copy.effects);
  machine.keys.adopt(copy.keys);
  for (const [schemaId, version] of copy.versions) machine.services.setVersion(schemaId, version);
  machine.services.served.forEach((served, at) => {
    const { copied, written } = copy.services[at]!;
    if (written === undefined) served.service.adoptState!(copied);
    else loadService(served, written);
  });
}

/** Copies the section out of the larger memory that it was written into. */
function sliced(section: StateSection): StateSection {
  return { ...section, bytes: section.bytes.slice() };
}

/** Estimates how many bytes of arrays `copyState` copies at once, and how many in steps. Objects do not count. */
export function copiedBytes(machine: StateMachine): { readonly atOnce: number; readonly inSteps: number } {
  let [atOnce, inSteps] = [0, 0];
  const measure: ArrayCopier = (array, length = array.length) => {
    atOnce += (length * array.BYTES_PER_ELEMENT + 7) & ~7;
    return array;
  };
  const later = ({ bytes }: GradualCopy): void => void (inSteps += bytes);
  const count: ArrayCopier = Object.assign(measure, { isEstimate: true, later });
  for (const session of machine.sessions) session.replies.copyState(count);
  machine.timers.copyState(count);
  copyExactlyOnce(machine.once, count);
  for (const service of machine.services.inOrder) service.copyState?.(count);
  return { atOnce, inSteps };
}
