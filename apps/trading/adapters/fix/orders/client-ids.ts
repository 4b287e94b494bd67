import type { ChannelSubscription, LockstepClient } from "@lockstep/trading/client";
import { givenIdOf, standsForText, type StoredId } from "@lockstep/trading/adapters/order-numbers";
import { RecentValues } from "@lockstep/trading/adapters/recent-values";
import { ALGO_PREFIX, type ReportedOrder } from "./reported-order.ts";

const KNOWN_MIN = 50_000;
/** Time in which missed names arrive after the subscription has begun or resumed. Later, a name precedes its order. */
const CATCH_UP_MS_MAX = 10_000;
const LOOK_AGAIN_MS = 10;
/** Stands for the OrderID of a request before its first report. */
const UNREPORTED = "";

/** Clients' ids of an account's orders. The exchange knows an order by a number, and reports its text by an event. */
export class ClientIds {
  /** Texts by the numbers that stand for them. */
  readonly #texts = new RecentValues<string>(KNOWN_MIN);
  /** Exchange's ids of orders by the ids of all their requests. */
  readonly #orderIds: RecentValues<string>;
  readonly #subscription: ChannelSubscription;
  #caughtUpAtMs = performance.now() + CATCH_UP_MS_MAX;
  #isClosed = false;

  /**
   * @param from place of the last event that needs no name
   * @param openOrders lists the orders whose ids must not be forgotten: the exchange lacks that of a replacement
   */
  constructor(
    client: LockstepClient,
    accountId: number,
    from: string,
    openOrders: () => readonly ReportedOrder[] = () => [],
  ) {
    this.#orderIds = new RecentValues(KNOWN_MIN, () =>
      openOrders().flatMap(({ clientId, orderId }) =>
        clientId === undefined ? [] : [[clientId, orderId] as const],
      ),
    );
    this.#subscription = client.subscribe(
      { channel: "exchange.order-names", key: accountId, from },
      {
        onEvent: ({ event, body }) => {
          if (event !== "order-named") return;
          const { clientOrderId, name: clientOrderName } = body;
          if (this.#texts.get(clientOrderId) !== undefined || !standsForText(clientOrderId)) return;
          this.#texts.set(clientOrderId, givenIdOf({ clientOrderId, clientOrderName })!);
        },
        onResumed: () => (this.#caughtUpAtMs = performance.now() + CATCH_UP_MS_MAX),
      },
    );
  }

  close(): void {
    this.#isClosed = true;
    this.#subscription.close();
  }

  /** Notes the id of a request that this client has sent. @param number of an order, by which its events name it */
  noteSent(text: string, number?: string): void {
    if (!this.isKnown(text)) this.#orderIds.set(copyOf(text), UNREPORTED);
    if (standsForText(number)) this.#texts.set(number, copyOf(text));
  }

  noteReported(text: string, orderId: string): void {
    this.#orderIds.set(copyOf(text), orderId);
  }

  forget(text: string): void {
    this.#orderIds.delete(text);
  }

  /** True if a request with this id was sent or reported lately. */
  isKnown(text: string): boolean {
    return this.#orderIds.get(copyOf(text)) !== undefined;
  }

  /** Finds the exchange's id of an order; undefined if no report had the client's id lately. */
  orderIdOf(text: string): string | undefined {
    const orderId = this.#orderIds.get(copyOf(text));
    return orderId === UNREPORTED ? undefined : orderId;
  }

  /** @returns undefined where `orderIdOf` does */
  isOfAlgoOrder(text: string): boolean | undefined {
    return this.orderIdOf(text)?.startsWith(ALGO_PREFIX);
  }

  /** Returns the client's text for a number; undefined if the text is not known here. */
  textOf(number: string | undefined): string | undefined {
    return standsForText(number) ? this.#texts.get(number) : number;
  }

  /** Returns the id that the client gave an order, from a state or an event; its number if the text is lost. */
  givenId(order: StoredId): string | undefined {
    return order.clientOrderName
      ? givenIdOf(order)
      : (this.textOf(order.clientOrderId) ?? order.clientOrderId);
  }

  /** Waits for the name of an order that was just placed. @returns the number itself for an order without a name */
  async lateTextOf(number: string): Promise<string> {
    while (this.textOf(number) === undefined && performance.now() < this.#caughtUpAtMs && !this.#isClosed) {
      await new Promise((resolve) => setTimeout(resolve, LOOK_AGAIN_MS));
    }
    return this.textOf(number) ?? number;
  }
}

/** Copies an id that a table may keep. In V8, a substring keeps its whole message of up to 64 KiB in memory. */
const copyOf = (text: string): string => ` ${text}`.slice(1);
