import type { SequentialModel } from "@lockstep/test-kit/checkers/linearizability/sequential-model";

/**
 * Commands and queries about the seats of one section of a show. Seats are counted within the section, from 0. The
 * cluster time at which a command was applied decides which holds have timed out, if the recorder knows it.
 */
export type SeatInput = { readonly section: string; readonly nowUs?: number } &
  /** An account may move seats from its own holds to a new one, if the recorder knows the account. */
  (
    | { readonly kind: "hold"; readonly seats: readonly number[]; readonly accountId?: number }
    | { readonly kind: "release" | "buy" | "extend"; readonly holdId: number }
    | { readonly kind: "refund"; readonly tickets: readonly number[] }
    | { readonly kind: "map" }
    | Replacement
  );

/** Releases seats of holds and tickets and assigns free seats to others, in one step. */
export interface Replacement {
  readonly kind: "replace";
  /** `h` and a hold, `s` and a ticket. */
  readonly freed: readonly string[];
  readonly seats: readonly number[];
  /** The new holder of each seat, as in `SeatState`. */
  readonly holders: readonly string[];
}

export type SeatOutput =
  | {
      readonly kind: "held";
      readonly holdId: number;
      readonly deadlineUs?: number;
      /** Seats of this section, ascending. */
      readonly seats?: readonly number[];
    }
  /** Seats of the hold are free again, sold, or held longer; seats of the tickets are free again. */
  | { readonly kind: "done"; readonly deadlineUs?: number; readonly tickets?: readonly number[] }
  /** One of the seats was held or sold; for release, buy and extend: the hold is not pending. */
  | { readonly kind: "taken" }
  /** Refused for a reason outside the seats, or because of neighbouring seats only. Nothing changed. */
  | { readonly kind: "refused" }
  /** One letter for each seat: `f` free, `h` held, `s` sold. */
  | { readonly kind: "map"; readonly seats: string };

/**
 * State of each seat: FREE, or its holder: `h` and the hold, with `@` and its account and `<` and its deadline if
 * known; `s`, with the ticket if known.
 */
export type SeatState = readonly string[];

const FREE = "f";
const SOLD = "s";

/**
 * Models the seats of one section: a seat has one hold at a time, and a sold seat stays sold until its ticket is
 * returned. The office chooses the ids of holds and tickets, so the model takes them from the replies; a hold whose
 * reply was lost gets a name that no client can use.
 *
 * If the recorder knows deadlines and the time, holds time out exactly then. Otherwise, and if `holdsTimeOut`, they
 * time out unobserved: the model assumes it when a reply is possible only after that.
 */
export function seatMapModel(
  seatCount: number,
  { holdsTimeOut }: { readonly holdsTimeOut: boolean },
): SequentialModel<SeatState, SeatInput, SeatOutput> {
  return {
    initial: Array.from({ length: seatCount }, () => FREE),
    step(before, input, output) {
      const state = withoutTimedOut(before, input.nowUs);
      const mayTimeOut = (name: string): boolean =>
        holdsTimeOut && (input.nowUs === undefined || deadlineOf(name) === undefined);
      if (output?.kind === "refused") return [state];
      switch (input.kind) {
        case "hold":
          return hold(state, input, output, mayTimeOut);
        case "map":
          return map(state, output, mayTimeOut);
        case "replace":
          return replace(state, input, output);
        case "refund":
          return refund(state, input.tickets, output);
        default:
          return change(state, input.kind, input.holdId, output, mayTimeOut);
      }
    },
    identify: (state) => state.join(" "),
    partitionOf: ({ section }) => section,
  };
}

type MayTimeOut = (name: string) => boolean;

function hold(
  state: SeatState,
  { seats, accountId }: { readonly seats: readonly number[]; readonly accountId?: number },
  output: SeatOutput | undefined,
  mayTimeOut: MayTimeOut,
): SeatState[] {
  const inTheWay = new Set(seats.map((seat) => state[seat]!).filter((name) => name !== FREE));
  const isOwn = (name: string): boolean => accountId !== undefined && accountOf(name) === accountId;
  const mayTake = [...inTheWay].every((name) => isOwn(name) || (isHeld(name) && mayTimeOut(name)));
  const name =
    output?.kind === "held"
      ? holdName(output.holdId, accountId, output.deadlineUs)
      : holdName(`?${seats.join()}`, accountId);
  const taken = (): string[] =>
    state.map((now, seat) => {
      if (seats.includes(seat)) return name;
      return inTheWay.has(now) && !isOwn(now) ? FREE : now;
    });
  if (output === undefined) return mayTake ? [state, taken()] : [state];
  if (output.kind === "taken") return inTheWay.size > 0 ? [state] : [];
  if (output.kind !== "held" || !mayTake) return [];
  if (output.seats !== undefined && output.seats.join() !== seats.toSorted((a, b) => a - b).join()) return [];
  // Each id is assigned once; reusing one would merge two holds.
  return findHold(state, output.holdId) === undefined ? [taken()] : [];
}

function change(
  state: SeatState,
  kind: "release" | "buy" | "extend",
  holdId: number,
  output: SeatOutput | undefined,
  mayTimeOut: MayTimeOut,
): SeatState[] {
  const name = findHold(state, holdId);
  const tickets = output?.kind === "done" ? output.tickets : undefined;
  const deadlineUs = output?.kind === "done" ? output.deadlineUs : undefined;
  const become = (after: (nth: number) => string): string[] => {
    let nth = 0;
    return state.map((now) => (now === name ? after(nth++) : now));
  };
  const after = {
    release: () => FREE,
    buy: (nth: number) => `${SOLD}${tickets?.[nth] ?? ""}`,
    extend: () => holdName(holdId, name === undefined ? undefined : accountOf(name), deadlineUs),
  };
  const done = name === undefined ? [] : [become(after[kind])];
  const notPending = name === undefined ? [state] : mayTimeOut(name) ? [become(() => FREE)] : [];
  if (output === undefined) return [state, ...done, ...notPending];
  if (output.kind === "taken") return notPending;
  return output.kind === "done" ? done : [];
}

function replace(
  state: SeatState,
  { freed, seats, holders }: Replacement,
  output: SeatOutput | undefined,
): SeatState[] {
  const after = state.map((name) => (freed.includes(shortOf(name)) ? FREE : name));
  const canBe = seats.every((seat) => after[seat] === FREE);
  for (const [nth, seat] of seats.entries()) after[seat] = holders[nth]!;
  if (output === undefined) return canBe ? [state, after] : [state];
  return canBe && output.kind === "done" ? [after] : [];
}

function refund(state: SeatState, tickets: readonly number[], output: SeatOutput | undefined): SeatState[] {
  const names = tickets.map((ticket) => `${SOLD}${ticket}`);
  const isValid = names.every((name) => state.includes(name));
  const freed = isValid ? [state.map((name) => (names.includes(name) ? FREE : name))] : [];
  if (output === undefined) return [state, ...freed];
  return output.kind === "done" ? freed : [];
}

function map(state: SeatState, output: SeatOutput | undefined, mayTimeOut: MayTimeOut): SeatState[] {
  if (output === undefined) return [state];
  if (output.kind !== "map" || output.seats.length !== state.length) return [];
  const seen = output.seats.split("");
  const timedOut = new Set(state.filter((name, seat) => isHeld(name) && seen[seat] === FREE));
  if (![...timedOut].every(mayTimeOut)) return [];
  const after = state.map((name) => (timedOut.has(name) ? FREE : name));
  return after.every((name, seat) => name.charAt(0) === seen[seat]) ? [after] : [];
}

function withoutTimedOut(state: SeatState, nowUs: number | undefined): SeatState {
  if (nowUs === undefined) return state;
  const isOver = (name: string): boolean => (deadlineOf(name) ?? Infinity) <= nowUs;
  return state.some(isOver) ? state.map((name) => (isOver(name) ? FREE : name)) : state;
}

function isHeld(name: string): boolean {
  return name.startsWith("h");
}

export function holdName(holdId: number | string, accountId?: number, deadlineUs?: number): string {
  const account = accountId === undefined ? "" : `@${accountId}`;
  return `h${holdId}${account}${deadlineUs === undefined ? "" : `<${deadlineUs}`}`;
}

function findHold(state: SeatState, holdId: number): string | undefined {
  return state.find((name) => shortOf(name) === `h${holdId}`);
}

/** Returns the holder's name without account and deadline. */
function shortOf(name: string): string {
  return name.split(/[@<]/, 1)[0]!;
}

function accountOf(name: string): number | undefined {
  const account = /@(\d+)/.exec(name)?.[1];
  return account === undefined ? undefined : Number(account);
}

function deadlineOf(name: string): number | undefined {
  const at = name.indexOf("<");
  return at < 0 ? undefined : Number(name.slice(at + 1));
}
