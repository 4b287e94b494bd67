import type { Service } from "@lockstep/domain/contract/context";
import type { ServiceMutant } from "./service-mutant.ts";

const EVERY = 50;

export const REGISTER_MUTANTS: readonly ServiceMutant[] = [
  { name: "forgets a write that it has confirmed", service: "register", breakOne: forgetWrites },
  {
    name: "answers queries with what was there before the last command",
    foundBy: 2,
    service: "register",
    breakOne: answerStale,
  },
  {
    name: "is reminded of something else than it asked for",
    foundBy: 2,
    service: "register",
    breakOne: mixUpReminders,
  },
  {
    name: "does what is new before it is activated",
    foundBy: 2,
    service: "register",
    breakOne: overlookVersion,
  },
];

type Handler = Service["onCommand"];

/** Returns the state of the register, which only a mutant may change. */
function valuesOf(service: Service): Map<number, number> {
  return (service as unknown as { readonly values: Map<number, number> }).values;
}

function restore(values: Map<number, number>, to: ReadonlyMap<number, number>): void {
  values.clear();
  for (const [key, value] of to) values.set(key, value);
}

function forgetWrites(service: Service): void {
  const onCommand = service.onCommand.bind(service);
  service.onCommand = (view, offset, length, context): void => {
    const before = new Map(valuesOf(service));
    onCommand(view, offset, length, context);
    if (context.position % EVERY === 0) restore(valuesOf(service), before);
  };
}

function answerStale(service: Service): void {
  const onCommand = service.onCommand.bind(service);
  const onQuery = service.onQuery.bind(service);
  let before: ReadonlyMap<number, number> = new Map();
  service.onCommand = (...command: Parameters<Handler>): void => {
    before = new Map(valuesOf(service));
    onCommand(...command);
  };
  service.onQuery = (...query: Parameters<Handler>): void => {
    const now = new Map(valuesOf(service));
    restore(valuesOf(service), before);
    onQuery(...query);
    restore(valuesOf(service), now);
  };
}

function mixUpReminders(service: Service): void {
  const onTimer = service.onTimer.bind(service);
  const last = new DataView(new ArrayBuffer(256));
  service.onTimer = (kind, key, payload, context): void => {
    const given = new Uint8Array(payload.buffer.slice(0));
    onTimer(kind, key, context.position % EVERY === 0 ? last : payload, context);
    new Uint8Array(last.buffer).set(given);
  };
}

/** Simulates a build without the branch for a version. */
function overlookVersion(service: Service, build: number): void {
  const onCommand = service.onCommand.bind(service);
  service.onCommand = (view, offset, length, context): void => {
    const changed = context as { version: number };
    const { version } = context;
    changed.version = build;
    onCommand(view, offset, length, context);
    changed.version = version;
  };
}
