import {
  defineExtension,
  type Extension,
  optional,
  table,
  u8,
  u32,
  whenAbsent,
} from "@lockstep/host/extension";
import { Random } from "@lockstep/test-kit/drawing/random";
import { trading } from "@lockstep/trading/feature";

/**
 * Draws an extension with some of the hooks. Each changes state, publishes, sets timers, rejects, returns any fee or throws,
 * as a hash of its calls so far decides: so a call that one node misses or repeats changes all later answers.
 */
export function randomExtension(seed: number): Extension {
  const random = new Random(seed);
  const hooks = trading.extensible!.hooks.filter(() => random.chance(0.7));
  const handlerOf =
    (hook: string) =>
    (subject: { readonly notional?: number }, context: Context): unknown => {
      const { state, now, position, principalId, roles, publish, schedule, reject } = context;
      const seen = [subject, position, principalId, roles, context.random(1_000)];
      state.hash = hashOf(state.hash + seed, JSON.stringify(seen));
      const dice = state.hash % 100;
      const key = (state.hash >>> 8) % 8;
      state.rows.set(key, { hash: state.hash });
      if (dice % 5 === 0) publish("Noted", { hash: state.hash });
      if (dice % 7 === 0) schedule("Forget", now + 1_000 * dice, key);
      if (dice < 3) throw new Error("as drawn");
      if (hook === "fee") return [undefined, 0, -dice, dice, -1e15, 1e15][key % 6];
      return hook.startsWith("before") && dice < 15 ? reject("Drawn", dice) : undefined;
    };
  return defineExtension(trading, {
    name: `random-${seed}`,
    doc: "Does what its seed says.",
    module: import.meta.url,
    state: { hash: u32("hash of all calls"), rows: table(u8("any key"), { hash: u32("hash at the time") }) },
    events: { Noted: { fields: { hash: u32("hash of all calls") } } },
    timers: { Forget: { handle: ({ key }, { state }) => void state.rows.delete(key) } },
    rejections: { Drawn: "the dice say no" },
    customFields: CUSTOM_FIELDS[seed % CUSTOM_FIELDS.length],
    ...Object.fromEntries(hooks.map((hook) => [hook, handlerOf(hook)])),
  }) as unknown as Extension;
}

/** Custom fields, by seed. With the last, even orders that name none carry one. */
const CUSTOM_FIELDS: readonly Record<string, ReturnType<typeof u8>>[] = [
  { tag: optional(u8("Tag")) },
  {},
  { tag: optional(u8("Tag")) },
  { tag: whenAbsent(7, u8("Tag")) },
];

/** True if the extension of a seed leaves new orders to the compiled core. */
export const allowsPlainOrders = (seed: number): boolean => seed % CUSTOM_FIELDS.length !== 3;

interface Context {
  readonly state: { hash: number; readonly rows: { set(key: number, row: object): void } };
  readonly now: number;
  readonly position: number;
  readonly principalId: number;
  readonly roles: number;
  readonly random: (bound: number) => number;
  readonly publish: (name: string, fields: object) => void;
  readonly schedule: (name: string, at: number, key: number) => void;
  readonly reject: (name: string, value: number) => unknown;
}

function hashOf(before: number, text: string): number {
  let hash = before;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return (hash ^ (hash >>> 15)) >>> 0;
}
