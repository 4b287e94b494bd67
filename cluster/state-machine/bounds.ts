import type { Bound } from "@lockstep/domain/contract/context";
import type { StateMachine } from "./state-machine.ts";

export interface NamedBound extends Bound {
  /** Name of the service; `cluster` for the cluster's own bounds. */
  readonly service: string;
}

/** Lists the limits of the cluster and its services, for operators. */
export function boundsOf({
  effects,
  keys,
  limits,
  once,
  services,
  sessions,
  timers,
}: StateMachine): NamedBound[] {
  return [
    { service: "cluster", name: "sessions", count: sessions.count, max: limits.sessionsMax },
    { service: "cluster", name: "timers", count: timers.count, max: limits.timersMax },
    {
      service: "cluster",
      name: "idempotency keys",
      count: once.keys.count,
      max: once.keys.limits.idempotencyKeysMax,
    },
    {
      service: "cluster",
      name: "bytes of idempotency keys",
      count: once.keys.replyBytes,
      max: once.keys.limits.idempotencyBytesMax,
    },
    {
      service: "cluster",
      name: "signatures",
      count: Math.max(once.shortKeys.count, once.mediumKeys.count),
      max: once.shortKeys.limits.idempotencyKeysMax,
    },
    {
      service: "cluster",
      name: "client sessions",
      count: once.sessions.count,
      max: limits.clientSessionsMax,
    },
    {
      service: "cluster",
      name: "bytes of client sessions",
      count: once.sessions.bytes,
      max: limits.clientSessionsBytesMax,
    },
    { service: "cluster", name: "effects", count: effects.count, max: limits.effectsMax },
    ...(keys.count === 0
      ? []
      : [
          {
            service: "cluster",
            name: "personal keys",
            count: keys.usesSinceUs === 0 ? keys.count : keys.owners.size,
            max: limits.personalKeysMax,
          },
        ]),
    ...services.inOrder.flatMap((service) =>
      Array.from(service.effectKinds?.values() ?? [], (kind) => ({
        service: service.name,
        name: `${kind.name} effects`,
        count: effects.countOf(kind),
        max: kind.queueMax,
      })),
    ),
    ...services.inOrder.flatMap(
      (service) => service.bounds?.().map((bound) => ({ service: service.name, ...bound })) ?? [],
    ),
  ];
}
