import { createHook } from "node:async_hooks";

/** One of the objects that `process.nextTick` makes. */
const kept: object[] = [];

/**
 * Keeps `process.nextTick` fast, which every HTTP request calls several times. When V8 collects garbage while no tick
 * waits, it forgets the shape of the ticks' objects, and from then on makes each of them in its runtime: that takes six
 * times as long. One such object that stays keeps the shape. Call it before the process has done much.
 */
export function keepTicksFast(): void {
  const hook = createHook({ init: (_id, _type, _triggerId, tick) => void kept.push(tick) }).enable();
  process.nextTick(() => {});
  hook.disable();
}
