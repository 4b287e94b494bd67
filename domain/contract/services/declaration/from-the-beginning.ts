import type { Context, Service } from "../../context.ts";

/**
 * Lets a service behave as in its newest version from the beginning of a log. While a service is developed, each of its builds answers
 * the whole log, so that new fields of the state have values for all past commands.
 */
export function fromTheBeginning(service: Service, version: number): Service {
  const { takeSnapshot, loadSnapshot, onCommand, onQuery, onTimer } = boundMethods(service);
  // The machine sets the context's version for each call.
  const newest = (context: Context): Context => Object.assign(context, { version });
  const onEffect = service.onEffect?.bind(service);
  return Object.assign(service, {
    onEffect: (outcome, context) => onEffect?.(outcome, newest(context)),
    onCommand: (view, offset, length, context) => onCommand(view, offset, length, newest(context)),
    onQuery: (view, offset, length, context) => onQuery(view, offset, length, newest(context)),
    onTimer: (kind, key, payload, context) => onTimer(kind, key, payload, newest(context)),
    takeSnapshot: (writer) => takeSnapshot(writer, version),
    loadSnapshot: (reader) => loadSnapshot(reader, version),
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
