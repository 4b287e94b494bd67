import { bool, defineExtension, optional, table, u8, u53, utf8, whenAbsent } from "@lockstep/host/extension";
import type { Feature } from "@lockstep/host/feature";
import { Random } from "@lockstep/test-kit/drawing/random";
import { theatre } from "@lockstep/theatre/feature";

/**
 * Makes an extension whose hooks count their calls, publish, set timers, and at random reject, throw and set prices. The seed
 * decides which hooks it has. Its choices follow from its state and the log's position, so all replicas make the same.
 *
 * @param name one word, which its fields and rejections begin with
 */
export function randomExtension(name: string, seed: number): Feature {
  const random = new Random(seed);
  const [rejectRate, throwRate] = [random.pick([0, 0.05, 0.2]), random.pick([0, 0.03])];
  const rejection = `No${name}`;
  const has = <Hooks extends object>(hooks: Hooks): Partial<Hooks> => (random.chance(0.75) ? hooks : {});

  const begin = ({ accountId }: { readonly accountId: number }, context: HookContext): Random => {
    const { state, position, now, publish, schedule } = context;
    const row = state.calls.get(accountId) ?? state.calls.set(accountId, {});
    const dice = new Random(seed + position * 1_000 + ++row.count);
    if (dice.chance(0.3)) publish("Counted", row);
    if (dice.chance(0.1)) schedule("Forget", now + 2_000_000, accountId);
    if (dice.chance(throwRate)) throw new Error("a random failure");
    return dice;
  };
  const before = (subject: { readonly accountId: number }, context: HookContext): unknown =>
    begin(subject, context).chance(rejectRate) ? context.reject(rejection) : undefined;
  const after = (subject: { readonly accountId: number }, context: HookContext): void =>
    void begin(subject, context);
  const ticketPrice = (
    ticket: { readonly accountId: number; readonly price: number },
    context: HookContext,
  ): number =>
    begin(ticket, context).pick([ticket.price, 0, 1, Math.floor(ticket.price * 0.8), ticket.price + 333]);

  const hooks = {
    ...has({ beforeHold: before }),
    ...has({ ticketPrice }),
    ...has({ afterSale: after }),
    ...has({ beforeRefund: before }),
    ...has({ afterRefund: after }),
    ...has({ afterHold: after }),
  };
  return defineExtension(theatre, {
    name,
    doc: "Behaves at random.",
    module: import.meta.url,
    state: { calls: table(u53("the account"), { count: u53("calls of hooks") }) },
    events: { Counted: { fields: { count: u53("calls of hooks") } } },
    timers: { Forget: { handle: ({ key }, { state }) => void state.calls.delete(key) } },
    rejections: { [rejection]: "not this time" },
    customFields: {
      [`${name}Note`]: optional(utf8(20, "Note")),
      [`${name}Flag`]: random.pick([optional(bool("Flag")), whenAbsent(true, bool("Flag"))]),
      [`${name}Size`]: optional(u8("Size")),
    },
    ...(hooks as object),
  });
}

/** Draws custom fields for such an extension, as text. A few do not fit. */
export function randomAnswers(name: string, random: Random): string {
  const answers = [
    { [`${name}Note`]: "=ünï" },
    { [`${name}Flag`]: false, [`${name}Size`]: random.below(280) },
  ];
  return random.chance(0.3) ? "" : JSON.stringify(random.pick(answers));
}

interface HookContext {
  readonly state: {
    readonly calls: {
      get(key: number): { count: number } | undefined;
      set(key: number, row: object): { count: number };
    };
  };
  readonly position: number;
  readonly now: number;
  readonly publish: (name: string, fields: object) => void;
  readonly schedule: (name: string, at: number, key: number) => void;
  readonly reject: (name: string) => unknown;
}
