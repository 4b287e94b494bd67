import { InvariantError } from "../../contract/values/invariant.ts";
import { noSeat } from "../halls/show.ts";
import { nameOf, View } from "../office/view.ts";
import { RefundWay, TicketStatus } from "../ticketing-messages.ts";
import type { TicketPage } from "./ticket-table.ts";
import { MINUTE_US } from "../../contract/values/wall-clock.ts";
import type { ProductChoice } from "../products/product.ts";

/** Bits of `TicketPage.flags`. */
export const TicketFlag = {
  /** Ticket of the office's sales, which does not count against the customer's limit. */
  ByOffice: 1,
  /** Ticket whose holder is in the venue. */
  Inside: 2,
  /** Ticket paid with money from outside, through a payment service or in cash. */
  PaidOutside: 4,
  /** Ticket paid by card at the window's terminal, not in cash. */
  ByTerminal: 8,
  /** Ticket with the discount of a subscription, since version 4. */
  Subscription: 16,
} as const;

/**
 * A valid or refunded ticket, until its show leaves memory. Debuggers show `Ticket 3: seat 12 of show 7 for account 2, Valid`.
 * Amounts are in minor units of the show's asset, and times are cluster times.
 */
export class Ticket extends View {
  readonly id: number;
  readonly #page: TicketPage;
  readonly #row: number;

  constructor(id: number, page: TicketPage, row: number) {
    super();
    this.id = id;
    this.#page = page;
    this.#row = row;
  }

  get status(): TicketStatus {
    return this.#page.status[this.row] as TicketStatus;
  }

  get isValid(): boolean {
    return this.status === TicketStatus.Valid;
  }

  /** Account of the present holder. */
  get accountId(): number {
    return this.#page.accountId[this.row];
  }
  set accountId(accountId: number) {
    this.#page.accountId[this.row] = accountId;
  }

  /** Order of the present holder; 0 before version 4. */
  get orderId(): number {
    return this.#page.orderId[this.row];
  }
  set orderId(orderId: number) {
    this.#page.orderId[this.row] = orderId;
  }

  /** Hold that was bought. It identifies the purchase. */
  get holdId(): number {
    return this.#page.holdId[this.row];
  }

  /** True if the office sold the ticket, which then does not count against the customer's limit. */
  get isByOffice(): boolean {
    return this.has(TicketFlag.ByOffice);
  }
  set isByOffice(isByOffice: boolean) {
    this.mark(TicketFlag.ByOffice, isByOffice);
  }

  get showId(): number {
    return this.#page.showId[this.row];
  }
  set showId(showId: number) {
    this.#page.showId[this.row] = showId;
  }

  /** Index of the section. */
  get section(): number {
    return this.#page.section[this.row];
  }
  set section(section: number) {
    this.#page.section[this.row] = section;
  }

  /** Index of the seat in the chart; `noSeat` in a general-admission area. */
  get seat(): number {
    return this.#page.seat[this.row];
  }
  set seat(seat: number) {
    this.#page.seat[this.row] = seat;
  }

  /** Amount that was paid, with the booking fee. */
  get price(): number {
    return this.#page.price[this.row];
  }
  set price(price: number) {
    this.#page.price[this.row] = price;
  }

  get fee(): number {
    return this.#page.fee[this.row];
  }

  get priceWithoutFee(): number {
    return this.price - this.fee;
  }

  /** Number of its product. */
  get priceType(): number {
    return this.#page.priceType[this.row];
  }

  set priceType(priceType: number) {
    this.#page.priceType[this.row] = priceType;
  }

  get choice(): ProductChoice {
    return { productNumber: this.priceType, area: this.section };
  }

  /** For an add-on, the ticket that it belongs to; otherwise 0. */
  get parentId(): number {
    const offset = this.#page.parentOffset[this.row];
    return offset === 0 ? 0 : this.id - offset;
  }

  /** True if it counts against the customer's limit. */
  get isCounted(): boolean {
    return !this.isByOffice && this.parentId === 0;
  }

  /** Index of the show's price list by which the ticket was sold. */
  get priceList(): number {
    return this.#page.priceList[this.row];
  }
  set priceList(priceList: number) {
    this.#page.priceList[this.row] = priceList;
  }

  /** True if it has the discount of a subscription. */
  get isSubscription(): boolean {
    return this.has(TicketFlag.Subscription);
  }
  set isSubscription(isSubscription: boolean) {
    this.mark(TicketFlag.Subscription, isSubscription);
  }

  /** Amount by which the last resale was cheaper than the price. */
  get resaleDiscount(): number {
    return this.#page.resaleDiscount[this.row];
  }
  set resaleDiscount(resaleDiscount: number) {
    this.#page.resaleDiscount[this.row] = resaleDiscount;
  }

  /** Part of the price of a refunded ticket that was not paid back, with the fee. */
  get keptAmount(): number {
    return this.#page.keptAmount[this.row];
  }
  set keptAmount(keptAmount: number) {
    this.#page.keptAmount[this.row] = keptAmount;
  }

  /** Money that the venue has of the ticket, with the fee. */
  get retainedAmount(): number {
    return this.isValid ? this.price : this.keptAmount;
  }

  /** External payment that bought the ticket; 0 without one. */
  get paymentId(): number {
    return this.#page.paymentId[this.row];
  }

  /** Method of the payment that bought the ticket, and so of its refund. */
  get refundMethod(): RefundWay {
    if (!this.has(TicketFlag.PaidOutside)) return RefundWay.Account;
    if (this.has(TicketFlag.ByTerminal)) return RefundWay.Terminal;
    return this.paymentId === 0 ? RefundWay.Cash : RefundWay.Card;
  }

  /** Notes the payment that has bought the ticket, from the venue or from its former holder. */
  notePayment(method: RefundWay, paymentId: number): void {
    this.#page.paymentId[this.row] = paymentId;
    this.mark(TicketFlag.PaidOutside, method !== RefundWay.Account);
    this.mark(TicketFlag.ByTerminal, method === RefundWay.Terminal);
  }

  /** Number of the valid code. It rises when the ticket changes hands or seats. */
  get issue(): number {
    return this.#page.issue[this.row];
  }

  /** Rises with each new code, and when the holder withdraws the transfers that it has offered. */
  get revision(): number {
    return this.issue + this.#page.withdrawnCount[this.row];
  }

  withdrawTransfers(): void {
    this.#page.withdrawnCount[this.row]++;
  }

  /** Shortest time before a show at which the ticket was exchanged for another one, rounded up; undefined if it never was. */
  get exchangeNoticeMinutes(): number | undefined {
    const stored = this.#page.exchangeNotice[this.row];
    return stored === 0 ? undefined : stored - 1;
  }

  /** @param noticeUs time until the beginning of the show that the ticket leaves */
  noteExchange(noticeUs: number): void {
    const minutes = Math.max(0, Math.ceil(noticeUs / MINUTE_US));
    this.#page.exchangeNotice[this.row] = 1 + Math.min(minutes, this.exchangeNoticeMinutes ?? minutes);
  }

  /** 0 if it is unknown. */
  get soldAt(): number {
    return this.#page.soldAt[this.row];
  }
  set soldAt(soldAt: number) {
    this.#page.soldAt[this.row] = soldAt;
  }

  /** Time of the refund; of a valid ticket, that of its last change of hands. 0 if there was none. */
  get voidedAt(): number {
    return this.#page.voidedAt[this.row];
  }
  set voidedAt(voidedAt: number) {
    this.#page.voidedAt[this.row] = voidedAt;
  }

  /** Time of the first check-in; 0 before it. */
  get enteredAt(): number {
    return this.#page.enteredAt[this.row];
  }
  set enteredAt(enteredAt: number) {
    this.#page.enteredAt[this.row] = enteredAt;
  }

  get isUsed(): boolean {
    return this.enteredAt !== 0;
  }

  /** True while its holder is in the venue. */
  get isInside(): boolean {
    return this.has(TicketFlag.Inside);
  }
  set isInside(isInside: boolean) {
    this.mark(TicketFlag.Inside, isInside);
  }

  get isForgotten(): boolean {
    return this.#page.status[this.#row] === 0;
  }

  private get row(): number {
    if (this.#page.status[this.#row] === 0) throw new InvariantError();
    return this.#row;
  }

  private has(flag: number): boolean {
    return (this.#page.flags[this.row] & flag) !== 0;
  }

  private mark(flag: number, isSet: boolean): void {
    if (isSet) this.#page.flags[this.row] |= flag;
    else this.#page.flags[this.row] &= ~flag;
  }

  protected summarize(): string {
    const place = this.seat === noSeat ? `area ${this.section}` : `seat ${this.seat}`;
    return `${place} of show ${this.showId} for account ${this.accountId}, ${nameOf(TicketStatus, this.status)}`;
  }

  protected listFields(): object {
    return {
      status: nameOf(TicketStatus, this.status),
      ...Object.fromEntries(shownFields.map((name) => [name, this[name]])),
      refundMethod: nameOf(RefundWay, this.refundMethod),
    };
  }
}

const shownFields = [
  "accountId",
  "orderId",
  "holdId",
  "isByOffice",
  "showId",
  "section",
  "seat",
  "price",
  "fee",
  "priceType",
  "parentId",
  "priceList",
  "isSubscription",
  "resaleDiscount",
  "keptAmount",
  "issue",
  "soldAt",
  "voidedAt",
  "enteredAt",
  "isInside",
  "paymentId",
] as const;
