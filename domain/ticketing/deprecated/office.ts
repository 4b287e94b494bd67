import { BoxOffice as PresentBoxOffice } from "../office/box-office.ts";
import type { Office } from "../office/office.ts";
import { Ticketing as PresentTicketing } from "../ticketing-service.ts";
import { EmailingEvents } from "./events.ts";
import { HoldChecks } from "./hold-checks.ts";
import { HoldChanges, HoldLifecycle } from "./holds.ts";
import { ReceiptBook, TicketMoney, TicketRefunds, Till } from "./money.ts";
import { OfficeChange } from "./office-change.ts";
import { EmailHandlers, OutageWatch, PaymentHandlers } from "./handlers.ts";
import { type MembersWithSlots, membersWithSlots } from "./slots.ts";
import { TicketTable } from "./tables.ts";
import type { HasChange } from "./wrapping.ts";

interface Wrappers extends HasChange {
  readonly checks: HoldChecks;
  readonly events: EmailingEvents;
  readonly holdChanges: HoldChanges;
  readonly holdLifecycle: HoldLifecycle;
  readonly money: TicketMoney;
  readonly receipts: ReceiptBook;
  readonly refunds: TicketRefunds;
  readonly till: Till;
}

/** Subclasses without state, which add released methods to the very objects that the rules use. */
const subclasses = {
  tickets: TicketTable,
  emailHandlers: EmailHandlers,
  outageWatch: OutageWatch,
  paymentHandlers: PaymentHandlers,
};
type Subclassed = { readonly [Name in keyof typeof subclasses]: InstanceType<(typeof subclasses)[Name]> };

/** The wrappers come first, so that calls get their signatures. With `Office`, unchanged exports still accept it. */
export type ReleasedOffice = Wrappers & MembersWithSlots & Subclassed & Office;

export class BoxOffice extends PresentBoxOffice {
  override readonly tickets: TicketTable = new TicketTable();
  readonly change: OfficeChange = new OfficeChange();
}

/** Its handlers keep the office without wrappers. Both offices have the same tables. */
export class Ticketing extends PresentTicketing {
  declare readonly office: ReleasedOffice;

  constructor(...given: ConstructorParameters<typeof PresentTicketing>) {
    super(...given);
    this.office = wrapOffice((this as PresentTicketing).office);
  }
}

function wrapOffice(present: Office): ReleasedOffice {
  for (const [name, Class] of Object.entries(subclasses)) {
    Object.setPrototypeOf(present[name as keyof Subclassed], Class.prototype);
  }
  const office = Object.assign(Object.create(BoxOffice.prototype), present) as ReleasedOffice;
  const wrappers: Wrappers = {
    change: new OfficeChange(),
    checks: new HoldChecks(office),
    events: new EmailingEvents(office),
    holdChanges: new HoldChanges(office),
    holdLifecycle: new HoldLifecycle(office),
    money: new TicketMoney(office),
    receipts: new ReceiptBook(office),
    refunds: new TicketRefunds(office),
    till: new Till(office),
  };
  return Object.assign(office, wrappers, membersWithSlots(present));
}
