import { BoxOffice as PresentBoxOffice } from "../office/box-office.ts";
import type { Office } from "../office/office.ts";
import { Ticketing as PresentTicketing } from "../ticketing-service.ts";
import { EmailingEvents } from "./events.ts";
import { HoldChecks } from "./hold-checks.ts";
import { HoldChanges, HoldLifecycle } from "./holds.ts";
import { ReceiptBook, TicketMoney, TicketRefunds, Till } from "./money.ts";
import { OfficeChange } from "./office-change.ts";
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

/** The wrappers come first, so that calls get their signatures. With `Office`, unchanged exports still accept it. */
export type ReleasedOffice = Wrappers & Office;

export class BoxOffice extends PresentBoxOffice {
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
  return Object.assign(office, wrappers);
}
