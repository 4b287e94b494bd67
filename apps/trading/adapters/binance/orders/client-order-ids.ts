import { randomUUID } from "node:crypto";
import type { exchange, exchangeHistory, LockstepApi } from "@lockstep/trading/client";
import type { ChannelEntry } from "@lockstep/gateway/catalog";
import { ANONYMOUS, type GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import { BinanceError, illegal } from "../requests/binance-error.ts";
import { RecentValues } from "@lockstep/trading/adapters/recent-values";
import { ChannelFeed, readPast } from "../streams/channel-feed.ts";
import { isWhole, ListedOrders, LISTS_MAX, type OrderList } from "./listed-orders.ts";
import {
  CLIENT_ID,
  givenIdOf,
  orderNumberOf,
  standsForText,
  type StoredId,
  storedIdOf,
} from "@lockstep/trading/adapters/order-numbers";

/** Binance allows fewer characters in a new id than the other protocols. */
const TEXT = /^[A-Za-z0-9._:/-]{1,36}$/;

const TEXTS_KNOWN_MIN = 250_000;
/** Number of ids to remember: more than the number of closed orders that an exchange remembers. */
const ORDERS_KNOWN_MIN = 50_000;
const ACCOUNTS_MAX = 10_000;

type NamesEvent =
  | { readonly event: "order-named"; readonly body: exchange.OrderNamed }
  | { readonly event: "order-noted"; readonly body: exchange.OrderNoted };

interface FollowedAccount {
  readonly feed: ChannelFeed<"exchange.order-names">;
  /** Position from which on all names are known after `past` has resolved. */
  from: number;
  past: Promise<void>;
}

interface Numbered extends StoredId {
  readonly orderId: string;
  readonly marketId?: number;
  readonly placedAtUs?: number;
}

/**
 * Ids that clients give their orders: up to 36 characters, such as `x-TKT5PX2F0b1c`. An order's number is derived from
 * its id, equally on every node. Its state and events have the id as their name; before version 7, a separate event has it.
 */
export class ClientOrderIds {
  readonly lists: ListedOrders = new ListedOrders();
  /** Orders that a search of their account's past has found in no list. */
  readonly unlisted: RecentValues<true> = new RecentValues<true>(ORDERS_KNOWN_MIN);
  readonly #cluster: GatewayCluster;
  readonly #channel: ChannelEntry;
  /** Ids by account and number, for orders without a name. */
  readonly #texts = new RecentValues<string>(TEXTS_KNOWN_MIN);
  /** Orders that this node has placed, by account and number. */
  readonly #orders = new RecentValues<string>(ORDERS_KNOWN_MIN);
  /** Amounts that market orders were to spend or to earn. */
  readonly #amounts = new RecentValues<number>(ORDERS_KNOWN_MIN);
  readonly #accounts = new Map<number, FollowedAccount>();

  constructor(cluster: GatewayCluster) {
    this.#cluster = cluster;
    this.#channel = cluster.catalog.channel("exchange.order-names" satisfies keyof LockstepApi["channels"])!;
  }

  /** Gives a new order its client's id. @param parameter in which the client sent the id */
  nameOrder(order: exchange.PlaceOrder, text: string, parameter: string): void {
    Object.assign(order, storedIdOf(readId(parameter, text)));
  }

  /** Creates an id for an order or list without one. */
  newText(): string {
    return randomUUID().replaceAll("-", "");
  }

  /**
   * Refuses the number of an order that is still open. The exchange would repeat its first answer, which the client
   * would take for one more order.
   * @throws BinanceError
   */
  checkNew({ accountId, clientOrderId, clientOrderName }: exchange.PlaceOrder, orderId: string): void {
    if (clientOrderId === undefined) return;
    const key = `${accountId} ${clientOrderId}`;
    if (standsForText(clientOrderId)) this.#texts.set(key, clientOrderName ?? clientOrderId);
    if (this.#orders.get(key) === orderId) throw new BinanceError(-2010, "Duplicate order sent.");
    this.#orders.set(key, orderId);
  }

  /** Returns the field that identifies an order by its client's id. */
  forLookUp(parameter: string, text: string): { readonly clientOrderId: string } {
    if (!CLIENT_ID.test(text)) throw illegal(parameter, TEXT.source);
    return { clientOrderId: orderNumberOf(text) };
  }

  /** Adds the clients' ids to the orders of an account, and the lists that contain them. */
  async named<Order extends Numbered>(
    accountId: number,
    orders: readonly Order[],
  ): Promise<(Order & { readonly orderListId?: number; readonly wantedAmount?: number })[]> {
    const unknown = orders.filter((order) => this.#isUnknown(accountId, order));
    if (unknown.length > 0) await this.#learn(accountId, unknown);
    return orders.map((order) => {
      const { clientOrderId: number, ...others } = order;
      const clientOrderName = order.clientOrderName || this.#texts.get(`${accountId} ${number}`);
      const clientOrderId = givenIdOf({ clientOrderId: number, clientOrderName });
      const orderListId = this.lists.listOf(order.orderId)?.orderListId;
      const wantedAmount = this.#amounts.get(order.orderId);
      return Object.assign(
        others,
        clientOrderId === undefined ? {} : { clientOrderId },
        orderListId === undefined ? {} : { orderListId },
        wantedAmount === undefined ? {} : { wantedAmount },
      ) as Order;
    });
  }

  /** Starts to receive new names and lists of an account. */
  follow(accountId: number): FollowedAccount {
    let account = this.#accounts.get(accountId);
    if (account === undefined) {
      if (this.#accounts.size >= ACCOUNTS_MAX) this.#dropAccounts();
      const read = (event: NamesEvent): void => this.#read(event);
      const feed = new ChannelFeed(this.#cluster, "exchange.order-names", accountId, read);
      account = { feed, from: Infinity, past: Promise.resolve() };
      this.#accounts.set(accountId, account);
    }
    return account;
  }

  /**
   * Resolves when the names and lists of an account are known.
   * @param from position in the log. Earlier names are skipped, because an old account has many
   */
  async listen(accountId: number, from = 0): Promise<void> {
    const account = this.follow(accountId);
    if (from < account.from) {
      account.from = from;
      account.past = readPast(this.#cluster, "exchange.order-names", accountId, from, (event: NamesEvent) =>
        this.#read(event),
      );
    }
    await account.past;
  }

  /**
   * Searches an account's whole past for lists, also for those that `lists` has dropped.
   * @param end the first or the last ones are returned, if there are too many
   */
  async searchLists(
    accountId: number,
    isWanted: (list: OrderList) => boolean,
    end: "first" | "last",
  ): Promise<OrderList[]> {
    const found: OrderList[] = [];
    const take = (list: OrderList): void => {
      if (!isWhole(list) || !isWanted(list) || (end === "first" && found.length === LISTS_MAX)) return;
      if (found.push(list) > LISTS_MAX) found.shift();
    };
    const past = new ListedOrders(take);
    const read = ({ event, body }: NamesEvent): void => void (event === "order-noted" && past.add(body));
    await readPast(this.#cluster, "exchange.order-names", accountId, 0, read, Infinity);
    for (const list of past.of(accountId).values()) take(list);
    return found;
  }

  #isUnknown(accountId: number, { clientOrderId: number, clientOrderName: name }: Numbered): boolean {
    return !name && standsForText(number) && this.#texts.get(`${accountId} ${number}`) === undefined;
  }

  async #learn(accountId: number, orders: readonly Numbered[]): Promise<void> {
    const oldest = orders.reduce((one, other) =>
      (one.placedAtUs ?? 0) <= (other.placedAtUs ?? 0) ? one : other,
    );
    await this.listen(accountId, await this.#positionBefore(accountId, oldest));
    const isUnknown = (order: Numbered): boolean => this.#isUnknown(accountId, order);
    if (!orders.some(isUnknown)) return;
    // The answer to a query may be ahead of the events.
    const { position } = this.follow(accountId).feed.cursor;
    const read = (event: NamesEvent): void => void (event.event === "order-named" && this.#read(event));
    await readPast(this.#cluster, "exchange.order-names", accountId, position, read, Infinity);
    // The rest are numbers that their clients chose.
    for (const { clientOrderId: number } of orders.filter(isUnknown)) {
      this.#texts.set(`${accountId} ${number}`, number!);
    }
  }

  /** Finds the position of the last trade before an order, which the history does quickly; 0 if there is none. */
  async #positionBefore(accountId: number, { marketId, placedAtUs }: Numbered): Promise<number> {
    const isOneLog = this.#cluster.logsOf(this.#channel, String(accountId)).length === 1;
    if (!isOneLog || marketId === undefined || placedAtUs === undefined) return 0;
    const query = { marketId, toUs: placedAtUs, pageSize: 1 };
    try {
      const { body } = await this.#cluster.query(ANONYMOUS, "exchange.trades", query);
      return (body as unknown as exchangeHistory.TradeList).trades[0]?.position ?? 0;
    } catch {
      return 0; // The position only shortens the search: without an answer of the history, it begins at the start.
    }
  }

  #read({ event, body }: NamesEvent): void {
    if (event === "order-named") this.#texts.set(`${body.accountId} ${body.clientOrderId}`, body.name);
    else this.readNote(body);
  }

  readNote(noted: exchange.OrderNoted): void {
    const amount = readAmountNote(noted.note);
    if (amount === undefined) this.lists.add(noted);
    else this.#amounts.set(noted.orderId, amount);
  }

  #dropAccounts(): void {
    for (const { feed } of this.#accounts.values()) feed.close();
    this.#accounts.clear();
    this.lists.clear();
  }
}

/** @throws BinanceError for a text that is not a valid id */
export function readId(parameter: string, text: string): string {
  if (TEXT.test(text)) return text;
  throw illegal(parameter, TEXT.source);
}

const AMOUNT = /^AMOUNT (\d{1,16})$/;

/** Formats the note that a market order by amount has in the log: its events do not have the amount. */
export const amountNote = (quoteAmount: number): string => `AMOUNT ${quoteAmount}`;

/** @returns undefined for another note */
function readAmountNote(note: string): number | undefined {
  const [, amount] = AMOUNT.exec(note) ?? [];
  return amount === undefined ? undefined : Number(amount);
}
