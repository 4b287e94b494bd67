import type { Accounts } from "../../accounts/accounts.ts";
import { type Context, Role } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import { mayAdd } from "../../contract/values/shares.ts";
import { Chart } from "./chart.ts";
import { proofUsMax } from "../fairness/proofs.ts";
import { SeatingPlan } from "./seating-plan.ts";
import { checkFee, type GivenPrice, listPrices } from "../prices/listed-prices.ts";
import { PriceList, type ServiceFee, Tariff } from "../prices/tariff.ts";
import { Show, type ShowTerms } from "./show.ts";
import { IdSet } from "../shows/id-set.ts";
import { isSlip } from "../shows/typed-time.ts";
import {
  type TicketingLimits,
  holdDurationUsMax,
  holdDurationUsMaxAtFirst,
  idMax,
  showsMaxAtFirst,
} from "../ticketing-limits.ts";
import { RejectionCode, SalePhase, SaleSwitch } from "../ticketing-messages.ts";
import { LARGER_VENUES, PRODUCTS, REOPENED_SALES, SHARES, TYPED_PRICES } from "../ticketing-versions.ts";

/**
 * Charts and shows, as operators set them up. `ChartBuilder` makes the charts. Methods return undefined on
 * success; otherwise they return the rejection and change nothing. Cold path.
 */
export class Catalogue {
  readonly charts: Map<number, Chart> = new Map();
  /** Seating plans of the sealed charts. */
  readonly plans: Map<number, SeatingPlan> = new Map();
  readonly shows: Map<number, Show> = new Map();
  /** Ids of past shows that have left memory. They are never used again. */
  readonly pastShowIds: IdSet = new IdSet();
  /** Plan of the events that sell only products. It has the id 0, and is not among the charts. */
  readonly noHall: SeatingPlan = new SeatingPlan(Object.assign(new Chart(0, "", 0, 0), { sealed: true }));
  /** Result of `checksum`; undefined after a change of the season. */
  private knownChecksum: number | undefined;

  constructor(
    private readonly accounts: Accounts,
    readonly limits: TicketingLimits,
  ) {}

  /** @param context has the current time, which decides if the sale begins at once, and the caller, if there is one */
  createShow(
    terms: ShowTerms,
    chartId: number,
    prices: readonly GivenPrice[],
    fee: ServiceFee,
    { now, version, roles = Role.Operator }: Pick<Context, "now" | "version"> & { readonly roles?: number },
  ): Rejection | undefined {
    const chart = this.chartOf(chartId, version);
    if (terms.id < 1 || terms.id > idMax) return new Rejection(RejectionCode.IdOutOfRange, terms.id);
    const isTaken = this.shows.has(terms.id) || this.pastShowIds.has(terms.id);
    if (isTaken) return new Rejection(RejectionCode.ShowExists, terms.id);
    const showsMax =
      version >= LARGER_VENUES ? this.limits.showsMax : Math.min(this.limits.showsMax, showsMaxAtFirst);
    const hasShare = version >= SHARES && (roles & Role.Operator) === 0;
    const hasRoom = hasShare
      ? mayAdd(this.shows.size, showsMax, () => this.showCountOf(terms))
      : this.shows.size < showsMax;
    if (!hasRoom) return new Rejection(RejectionCode.LimitReached, showsMax);
    if (chart === undefined) return new Rejection(RejectionCode.UnknownChart, chartId);
    if (!chart.sealed) return new Rejection(RejectionCode.ChartNotSealed, chartId);
    const rejection = this.checkTerms(terms, { now, version }) ?? checkFee(fee);
    if (rejection !== undefined) return rejection;
    const listed = listPrices(chart, prices, version);
    if (listed instanceof Rejection) return listed;
    const show = new Show(terms, this.planOf(chartId), new Tariff(), this.accounts);
    show.tariff.lists.push(new PriceList(0, listed, fee));
    show.phase = now >= terms.onSaleAt ? SalePhase.OnSale : SalePhase.Announced;
    this.shows.set(terms.id, show);
    this.noteChange();
    return undefined;
  }

  chartOf(chartId: number, version: number): Chart | undefined {
    return chartId === 0 && version >= PRODUCTS ? this.noHall.chart : this.charts.get(chartId);
  }

  /** @param chartId that of a show */
  planOf(chartId: number): SeatingPlan {
    return chartId === 0 ? this.noHall : this.plans.get(chartId)!;
  }

  /** Returns the owner of the account that a show pays: an organiser can name no other than its own. */
  organiserOf({ payeeAccountId }: ShowTerms): number {
    return this.accounts.ownerOf(payeeAccountId);
  }

  private showCountOf(terms: ShowTerms): number {
    const organiser = this.organiserOf(terms);
    return [...this.shows.values()].filter((show) => this.organiserOf(show.terms) === organiser).length;
  }

  putAway(showId: number): void {
    this.shows.delete(showId);
    this.pastShowIds.add(showId);
    this.noteChange();
  }

  /** Call it when a show comes, goes or changes its name, dates or time zone. */
  noteChange(): void {
    this.knownChecksum = undefined;
  }

  /** Sums a hash of each show, so the result does not depend on their order. It is calculated once for each change. */
  checksum(): number {
    this.knownChecksum ??= [...this.shows.values()].reduce((sum, { terms, plan, endsAt }) => {
      return (
        sum +
        hashOf(`${terms.id} ${terms.startsAt} ${plan.chart.timeZone} ${terms.name}`) +
        (endsAt > terms.startsAt ? hashOf(`${terms.id} ${endsAt}`) : 0)
      );
    }, 0);
    return this.knownChecksum;
  }

  /** @param before terms of an existing show; unchanged terms are not checked again */
  checkTerms(
    terms: ShowTerms,
    { now, version }: Pick<Context, "now" | "version">,
    before?: ShowTerms,
  ): Rejection | undefined {
    const { accounts } = this;
    if (!accounts.hasAsset(terms.assetId)) return new Rejection(RejectionCode.UnknownAsset, terms.assetId);
    const unknown = [terms.payeeAccountId, terms.feeAccountId, terms.organiserAccountId].find(
      (id) => !accounts.hasAccount(id),
    );
    if (unknown !== undefined) return new Rejection(RejectionCode.UnknownAccount, unknown);
    const { holdDurationUs, extensionUs } = terms;
    const durationMax = version >= LARGER_VENUES ? holdDurationUsMax : holdDurationUsMaxAtFirst;
    if (holdDurationUs < 1 || holdDurationUs > durationMax) {
      return new Rejection(RejectionCode.DurationOutOfRange, holdDurationUs);
    }
    if (extensionUs > durationMax) return new Rejection(RejectionCode.DurationOutOfRange, extensionUs);
    return version >= TYPED_PRICES ? checkTyping(terms, now, before) : undefined;
  }

  changeSale(showId: number, sale: number, { now, version }: Context): Rejection | undefined {
    const show = this.shows.get(showId);
    if (show === undefined) return new Rejection(RejectionCode.UnknownShow, showId);
    if (show.phase === SalePhase.Closed && version < REOPENED_SALES) {
      return new Rejection(RejectionCode.SaleClosed, showId);
    }
    if (sale === SaleSwitch.Close) show.phase = SalePhase.Closed;
    else if (sale === SaleSwitch.Pause) show.phase = SalePhase.Paused;
    else show.phase = now >= show.terms.onSaleAt ? SalePhase.OnSale : SalePhase.Announced;
    return undefined;
  }
}

/** FNV-1a with 32 bits. */
function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash >>> 0;
}

/** Rejects typing errors that would make a show without buyers or put it on sale at once. */
function checkTyping(terms: ShowTerms, now: number, before?: ShowTerms): Rejection | undefined {
  const { accountSeatsMax, onSaleAt, saleEndsAt, startsAt, payLaterUs, proofUs, commissionPpm, name } = terms;
  if (accountSeatsMax === 0) return new Rejection(RejectionCode.CountOutOfRange, accountSeatsMax);
  if (name.trim() === "") return new Rejection(RejectionCode.NameEmpty);
  const kept = [before?.onSaleAt, before?.saleEndsAt, before?.startsAt];
  const slip = [onSaleAt, saleEndsAt, startsAt].find((time, at) => {
    return time !== 0 && time !== kept[at] && isSlip(time, now);
  });
  if (slip !== undefined) return new Rejection(RejectionCode.TimeOutOfRange, slip);
  if (saleEndsAt !== 0 && saleEndsAt <= onSaleAt) {
    return new Rejection(RejectionCode.TimesOutOfOrder, saleEndsAt);
  }
  if (payLaterUs > holdDurationUsMax) return new Rejection(RejectionCode.DurationOutOfRange, payLaterUs);
  if (proofUs > proofUsMax) return new Rejection(RejectionCode.DurationOutOfRange, proofUs);
  if (commissionPpm > 1_000_000) return new Rejection(RejectionCode.PriceOutOfRange, commissionPpm);
  return undefined;
}
