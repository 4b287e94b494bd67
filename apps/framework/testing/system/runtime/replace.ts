import { current } from "./event-loop.ts";

/** Replaces a function of Node for simulated processes. All other code still gets the real one. */
export function replace(owner: object, name: string, simulated: (...given: never[]) => unknown): void {
  const real = Reflect.get(owner, name) as (...given: unknown[]) => unknown;
  function either(this: unknown, ...given: unknown[]): unknown {
    return Reflect.apply(current === undefined ? real : simulated, this, given);
  }
  Object.defineProperty(owner, name, { value: either, writable: true, configurable: true, enumerable: true });
}
