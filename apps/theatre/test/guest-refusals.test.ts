import { upperSnake } from "@lockstep/domain/contract/wire/schema/names";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { expect, test } from "vitest";
import { Language } from "../site/language.ts";
import { de } from "../site/languages/de.ts";
import { en } from "../site/languages/en.ts";
import { es } from "../site/languages/es.ts";
import { fr } from "../site/languages/fr.ts";
import { reasonFor } from "../site/refusals.ts";

/** Rejections of requests that the site does not send, or of fields that it does not fill in. A new one counts as a guest's. */
const NOT_FOR_GUESTS = `
  NotVenuePayee UnknownAsset UnknownChart ChartExists IdOutOfRange ChartIsSealed ChartNotSealed ChartEmpty OutOfTurn CategoryOutOfRange
  CoordinateOutOfRange CapacityOutOfRange PlanUnclear BadTimeZone HallNameTaken SeatNameTaken UnknownSeatName SeatNameUnclear
  ShowExists PriceMissing PriceRepeated PriceOutOfRange DurationOutOfRange TimeOutOfRange TimesOutOfOrder SeatsInUse
  FullPriceForStaff VoucherExists ShowNotBegun OnlyForGuests TicketInside TicketNotInside CodeReplaced
  SiteTopicMismatch BadSiteText NotAPicture PartOutOfOrder UnknownSiteItem BadIban
  OrderWithoutAddress NothingToSend NothingToPay PaymentWayUnfit NotReversible OrderUnsettled NameIsShared
  UnknownTransfer InvoiceNotOpen TooMuchAssigned RefundUnconfirmed RefundNeedsAccount RefundNotOwed RefundFileClosed RefundsUnfit
  BankEntryIncomplete BankEntryNotPosted BankEntryStillPosted BankUploadOvertaken BankPaymentGone BankGapChanged
  ProductWithoutQuota QuotaRepeated NestedAddOn ProductsWaitInCircle ProductInUse NotForPriceType ProductIncomplete QuestionUnclear
  OpeningTimesUnclear WrongEntrance EntranceClosed`
  .trim()
  .split(/\s+/);

const all = Object.keys(ticketingContract.rejections);
const ofGuests = all.filter((name) => !NOT_FOR_GUESTS.includes(name));

test("the rejections that guests do not meet are in the contract", () => {
  expect(NOT_FOR_GUESTS.filter((name) => !all.includes(name))).toEqual([]);
});

const english = new Language("en", en);

test.each(Object.entries({ en, de, es, fr }))(
  "every rejection that a guest can meet has a sentence in %s",
  (code, texts) => {
    const language = new Language(code, texts);
    const unexplained = ofGuests.filter((name) => {
      const key = reasonFor(upperSnake(name)) ?? "refused";
      const sentence = language.template(key);
      const isUntranslated = code !== "en" && sentence === english.template(key);
      return key === "refused" || !sentence.endsWith(".") || sentence.includes("{") || isUntranslated;
    });
    expect(unexplained).toEqual([]);
  },
);
