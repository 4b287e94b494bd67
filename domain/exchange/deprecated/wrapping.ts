// This folder gives the package's old import paths their released signatures: slots for orders, booleans for rejections, and
// results in fields. It holds no rules, and the exchange imports none of it.
import type { Context } from "../../contract/context.ts";
import type { Order } from "../orders/order.ts";
import type { OrderPool } from "../orders/order-pool.ts";
import { reject, Rejection } from "../../contract/rejection.ts";

export type Refusals = Pick<Context, "reject" | "version"> & { readonly isBracketLeg?: boolean };

type SlotsFor<Arguments> = { [At in keyof Arguments]: Order extends Arguments[At] ? number : Arguments[At] };
export type BySlot<Target, Name extends keyof Target> = {
  [Each in Name]: Target[Each] extends (...given: infer Arguments) => infer Result
    ? (...given: SlotsFor<Arguments>) => Result
    : never;
};

/** Lets methods of one object take slots as well as orders. @param counts number of each method's leading orders */
export function acceptSlots<Target extends object, Name extends keyof Target & string>(
  target: Target,
  pool: OrderPool,
  counts: Readonly<Record<Name, number>>,
): Target & BySlot<Target, Name> {
  for (const [name, count] of Object.entries<number>(counts)) {
    const method = target[name as Name] as (...given: unknown[]) => unknown;
    const convert = (value: unknown, at: number): unknown =>
      at < count && typeof value === "number" ? pool.orderIn(value) : value;
    Object.assign(target, { [name]: (...given: unknown[]) => method.apply(target, given.map(convert)) });
  }
  return target as Target & BySlot<Target, Name>;
}

/** Adds members to one object. Getters stay getters. */
export function extend<Target extends object, Members extends object>(
  target: Target,
  members: Members,
): Target & Members {
  return Object.defineProperties(target, Object.getOwnPropertyDescriptors(members)) as Target & Members;
}

/** Makes a subclass that takes the released arguments, and whose instances get the released members. */
export function releasedClass<
  Present extends object,
  Now extends unknown[],
  Then extends unknown[],
  Released,
>(
  Class: new (...now: Now) => Present,
  argumentsOf: (...then: Then) => NoInfer<Now>,
  wrap: (present: Present, ...then: never[]) => Released,
): new (...then: Then) => Released {
  const Base = Class as unknown as new (...now: unknown[]) => object;
  return class extends Base {
    constructor(...then: Then) {
      super(...argumentsOf(...then));
      wrap(this as unknown as Present, ...(then as unknown as never[]));
    }
  } as new (...then: Then) => Released;
}

/** Sends a result that is a rejection. */
export function passes<Result>(
  result: Result,
  refusals: Pick<Context, "reject">,
): result is Exclude<Result, Rejection> {
  if (result instanceof Rejection) reject(result, refusals);
  return !(result instanceof Rejection);
}
