import type { Stripe } from "stripe";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { CheckoutWatch } from "../payments/stripe/checkout-watch.ts";
import { MissedEvents } from "../payments/stripe/missed-events.ts";
import { pollRarely } from "../polling.ts";
import type { Office } from "../site/office.ts";

const [CHECK_MS, MINUTE_MS, DAY_MS] = [5_000, 60_000, 86_400_000];
const { signal } = new AbortController();

beforeEach(() => void vi.useFakeTimers({ toFake: ["Date", "performance"] }));
afterEach(() => void vi.useRealTimers());

/** Watches one page, whose hold lasts until `state.isHeld` is false. */
function watchPage() {
  const state = { reads: 0, isHeld: true, told: [] as unknown[] };
  const session = { id: "cs_1", status: "open", payment_status: "unpaid" } as Stripe.Checkout.Session;
  const query = async (path: string) =>
    path === "ticketing.hold"
      ? { status: state.isHeld ? "pending" : "expired" }
      : { status: "requested", holds: [{ holdId: "1" }] };
  const sessions = {
    list: () => (state.reads++, [session]),
    retrieve: async () => (state.reads++, session),
  };
  const watch = new CheckoutWatch({
    office: { query } as unknown as Office,
    lookMs: 4_000,
    sessions: () => sessions as unknown as Stripe["checkout"]["sessions"],
    paymentOf: () => "1",
    open: async () => session,
    expire: async () => Object.assign(session, { status: "expired" }),
    tell: async ({ status }) => void state.told.push(status),
  });
  async function checkFor(durationMs: number): Promise<void> {
    for (let passedMs = 0; passedMs < durationMs; passedMs += CHECK_MS) {
      vi.advanceTimersByTime(CHECK_MS);
      await watch.check("1");
    }
  }
  return { state, session, checkFor };
}

test("a page that is abandoned for a day costs under 150 reads, and closes as soon as its hold ends", async () => {
  const { state, checkFor } = watchPage();
  await checkFor(DAY_MS);
  expect(state.reads).toBeLessThan(150);
  state.isHeld = false;
  await checkFor(CHECK_MS);
  expect(state.told).toEqual(["expired"]);
});

test("a debit that takes two weeks costs under 400 reads", async () => {
  const { state, session, checkFor } = watchPage();
  await checkFor(CHECK_MS);
  session.status = "complete";
  state.isHeld = false;
  await checkFor(14 * DAY_MS);
  expect(state.reads).toBeLessThan(400);
});

test("a payment in the 14th minute is found within ten seconds", async () => {
  const { state, session, checkFor } = watchPage();
  await checkFor(13 * MINUTE_MS);
  Object.assign(session, { status: "complete", payment_status: "paid" });
  await checkFor(2 * CHECK_MS);
  expect(state.told[0]).toBe("complete");
});

/** Follows the events of one moment. @returns the sizes of the lists that were read */
function followEvents(count: number, handle: (event: Stripe.Event) => Promise<void>) {
  const created = Math.floor(Date.now() / 1_000);
  const events = Array.from({ length: count }, (_, index) => ({ id: `evt_${index}`, created }));
  const sizes: number[] = [];
  function list(filter: { readonly created?: { readonly gte: number } }): object[] {
    const listed = created >= (filter.created?.gte ?? 0) ? events : [];
    sizes.push(listed.length);
    return listed;
  }
  return { sizes, missed: new MissedEvents(() => ({ events: { list } }) as unknown as Stripe, handle) };
}

test("the last events before a quiet time are handled once, and not listed for ever", async () => {
  const handle = vi.fn<() => Promise<void>>(async () => {});
  const { sizes, missed } = followEvents(500, handle);
  for (let round = 0; round < 6; round++) {
    await missed.catchUp(signal);
    vi.advanceTimersByTime(10 * MINUTE_MS);
  }
  expect(handle).toHaveBeenCalledTimes(500);
  expect(sizes.at(-1)).toBe(0);
});

test("an event that fails holds up no other, and is retried when it is no longer listed", async () => {
  let isBroken = true;
  const handled: string[] = [];
  const { missed } = followEvents(2, async ({ id }) => {
    if (isBroken && id === "evt_1") {
      throw new Error("no leader");
    }
    handled.push(id);
  });
  vi.advanceTimersByTime(DAY_MS);
  await expect(missed.catchUp(signal)).rejects.toThrow("no leader");
  isBroken = false;
  await missed.catchUp(signal);
  expect(handled).toEqual(["evt_0", "evt_1"]);
});

test("a rare poll begins when the node has the work, and repeats a failed step sooner, but ever less often", async () => {
  const ending = new AbortController();
  const ranAtS: number[] = [];
  const step = async (): Promise<void> => {
    if (ranAtS.push(performance.now() / 1_000) < 3) {
      throw new Error("Stripe is down");
    }
  };
  const beganS = performance.now() / 1_000;
  const moments = [1, 5, 6, 15, 16, 615, 616].values();
  function isActive(): boolean {
    const { value: atS, done } = moments.next();
    if (done === true) {
      ending.abort();
      return false;
    }
    vi.advanceTimersByTime((beganS + atS) * 1_000 - performance.now());
    return true;
  }
  await pollRarely({ signal: ending.signal, isActive, onError() {} }, step, 10 * MINUTE_MS, 0);
  expect(ranAtS.map((atS) => atS - beganS)).toEqual([1, 6, 16, 616]);
});
