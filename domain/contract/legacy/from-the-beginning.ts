import type { Context, Service } from "../context.ts";

/**
 * Lets a service behave as in this version at least, from the beginning of a log. Before format version 6, each save in
 * `lockstep dev` made a version, and the newest one answered the whole log.
 */
export function fromTheBeginning(service: Service, version: number): Service {
  const { takeSnapshot, loadSnapshot, onCommand, onQuery, onTimer } = boundMethods(service);
  // The machine sets the context's version for each call.
  const newest = (context: Context): Context =>
    Object.assign(context, { version: Math.max(version, context.version) });
  const onEffect = service.onEffect?.bind(service);
  return Object.assign(service, {
    onEffect: (outcome, context) => onEffect?.(outcome, newest(context)),
    onCommand: (view, offset, length, context) => onCommand(view, offset, length, newest(context)),
    onQuery: (view, offset, length, context) => onQuery(view, offset, length, newest(context)),
    onTimer: (kind, key, payload, context) => onTimer(kind, key, payload, newest(context)),
    takeSnapshot: (writer, active) => takeSnapshot(writer, Math.max(version, active)),
    loadSnapshot: (reader, active) => loadSnapshot(reader, Math.max(version, active)),
  } satisfies Partial<Service>);
}

type Methods = "takeSnapshot" | "loadSnapshot" | "onCommand" | "onQuery" | "onTimer";

function boundMethods(service: Service): Pick<Service, Methods> {
  return {
    takeSnapshot: service.takeSnapshot.bind(service),
    loadSnapshot: service.loadSnapshot.bind(service),
    onCommand: service.onCommand.bind(service),
    onQuery: service.onQuery.bind(service),
    onTimer: service.onTimer.bind(service),
  };
}
