import {
  key,
  list,
  number,
  oneOf,
  type StateOf,
  StoredEntity,
  text,
  type Unchanged,
} from "../../contract/services/state/stored-entity.ts";
import { mapPartOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import { DAY_US } from "../../contract/values/wall-clock.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import type { PaymentStatus } from "../ticketing-messages.ts";
import { LATE_REVERSALS } from "../ticketing-versions.ts";

/** Card networks accept a dispute for up to 540 days, and take months to decide it. */
const keptUs = 2 * 366 * DAY_US;
/** Most charges of all past shows. The oldest show makes room. */
const pastChargesMax = 500_000;

const chargeFields = {
  paymentId: number,
  reference: text,
  status: oneOf<PaymentStatus>(),
  accountId: number,
  orderId: number,
  // What the receipts of the show have of the charge: tickets with their tax, and booking fees.
  amount: number,
  taxPpm: number,
  taxAmount: number,
  feeAmount: number,
};
export type PastCharge = Unchanged<StateOf<typeof chargeFields>>;

const showFields = {
  showId: number,
  leftAt: number,
  assetId: number,
  payeeAccountId: number,
  feeAccountId: number,
  organiserAccountId: number,
  commissionPpm: number,
  charges: list("chargeCount", chargeFields),
};
export type PastShow = Unchanged<StateOf<typeof showFields>>;

export interface PastEntry {
  readonly show: PastShow;
  readonly charge: PastCharge;
}

/** Card charges of shows that have left memory, for as long as the payment service may still report on them. Cold path. */
export class PastCharges {
  /** In the order in which they have left. */
  readonly byShow: Map<number, PastShow> = new Map();

  /** @returns the shows that it has dropped */
  add(show: PastShow): PastShow[] {
    if (show.charges.length > 0) this.byShow.set(show.showId, show);
    let count = this.byShow.values().reduce((sum, { charges }) => sum + charges.length, 0);
    const dropped: PastShow[] = [];
    for (const oldest of this.byShow.values()) {
      if (count <= pastChargesMax && oldest.leftAt + keptUs > show.leftAt) break;
      this.byShow.delete(oldest.showId);
      count -= oldest.charges.length;
      dropped.push(oldest);
    }
    return dropped;
  }

  /** Lists a charge once for each show and tax rate that it has paid. */
  of({ paymentId, reference }: Pick<PastCharge, "paymentId" | "reference">): PastEntry[] {
    return this.where((charge) => charge.paymentId === paymentId && charge.reference === reference);
  }

  /** Finds a reported charge. @param isBeforeRestore true if it may be booked on a later payment, as in `PaymentBook.ofCharge` */
  find(paymentId: number, reference: string, isBeforeRestore: boolean): PastEntry | undefined {
    const named = this.of({ paymentId, reference }).at(0);
    if (named !== undefined || !isBeforeRestore || reference === "") return named;
    return this.where((charge) => charge.paymentId > paymentId && charge.reference === reference).at(0);
  }

  where(isWanted: (charge: PastCharge) => boolean): PastEntry[] {
    return [...this.byShow.values()].flatMap((show) =>
      show.charges.filter(isWanted).map((charge) => ({ show, charge })),
    );
  }
}

export const pastChargesPart: StatePart<TicketingState> = mapPartOf(
  new StoredEntity("pastCharges", { nth: key, ...showFields }),
  ({ office }) => office.payments.past.byShow,
  (_showId, show, nth) => ({ nth, ...show }),
  ({ office }, { nth: _nth, ...show }) => office.payments.past.byShow.set(show.showId, show),
  { since: LATE_REVERSALS },
);
