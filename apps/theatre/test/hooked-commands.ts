import type { TheatreHooks } from "@lockstep/domain/ticketing/extensions/theatre-hooks";

type Hook = keyof TheatreHooks;

const HOLD: readonly Hook[] = ["ticketPrice", "beforeHold"];
const REFUND: readonly Hook[] = ["beforeRefund", "afterRefund"];
const each = (hooks: readonly Hook[], names: string): [string, readonly Hook[]][] =>
  names.split(/\s+/).map((name) => [name, hooks]);

/** Hooks that each command and timer of the ticket office calls for its own work. `afterHold` follows any change of a hold instead. */
export const hooksOf: ReadonlyMap<string, readonly Hook[]> = new Map([
  ...each(
    HOLD,
    "HoldSeats HoldBestAvailable HoldPlaces HoldSeries ExchangeHold ChoosePriceTypes SetCustomFields WaiveFee ApplyVoucher",
  ),
  ...each(HOLD, "HoldProducts ChangeProducts"),
  ...each(["afterSale"], "BuyHold BuyHolds PayOrder"),
  ...each(["prepaidAccount", "afterSale"], "SellHold"),
  // If the account pays everything, `afterSale` follows.
  ...each(["prepaidAccount"], "RequestPayment ReserveHold WriteInvoice"),
  ...each([...HOLD, "afterSale"], "ExchangeTickets"),
  ...each(["beforeHold", "afterSale"], "BuyOffer ReportPayment RecordTransfer AssignTransfer"),
  ...each(["beforeHold", "afterSale"], "RecordBankEntry AssignBankEntry UndoBankEntry DecideBankDuplicate"),
  ...each(REFUND, "RefundTickets ReturnTickets VoidSale"),
  ...each(["beforeShowCancellation", "afterRefund"], "CancelShow"),
  ...each(["afterRefund"], "RefundsGoOn"),
  // These hold no seat, and set no ticket's price.
  ...each(
    [],
    `CreateChart AddSection AddSeats SealChart BuildChart SetTimeZone CreateShow ChangeSale ExtendHold
    ReleaseHold ChangeShow ChangePrices ChangeCapacity AssignSeats RepeatShow SettleShow
    SettleOrganiser CheckIn CheckOut StoreContact ForgetCustomer ForgetGuest EraseOrders EncryptPlainData WriteToGuests
    SendTicketsAgain TakeMails ChooseLanguage ReportMail TransferTickets WithdrawTransfers OfferTicket
    DismissTransfer StoreBankLayout ReportReversal BeginRefund ChangeOrder ResendOrder OrdersGoOn ReservationStands
    ReportRefund CancelInvoice PayRefund ReopenRefund OpenQueue JoinQueue CreateVoucher
    UseVoucher JoinWaitingList ConfirmCustomer LeaveWaitingList WithdrawVoucher LimitVoucher StoreSeries
    SetVenuePayee SetSiteText UploadSitePicture ResetSiteItem CorrectTax
    ReversePayment CreateRefundFile DiscardRefundFile DocumentsGoOn RecordBankBalance AcceptBankGap BankTextsExpire
    SetQuota SetProduct SetAnswers ProductsChange
    SetRefundAccount SetBankAccount SetReturnPolicy NamePriceBands PaymentReminder FileRefund CancelOrder PrepaidGoesBack
    RetentionEnds ShowLeaves SaleEnds SaleBegins HoldEnds OutageWatch QueueAdmits OffersGoOn MailsGoOn PaymentsGoOn PaymentCheckDue`,
  ),
]);

/** Commands and timers after which the waiting list may get seats, through the hooks of a hold. */
export const offering: readonly string[] =
  "JoinWaitingList CancelOrder ReleaseHold ExchangeHold RefundTickets ReturnTickets VoidSale ExchangeTickets ReportPayment ChangeSale ChangeShow ChangeCapacity AssignSeats HoldEnds OffersGoOn ChangeProducts SetQuota SetProduct ProductsChange".split(
    " ",
  );

/** Hooks that may follow a command or timer: for other holds that get new prices, and for a reservation that its deposits cover. */
export const laterHooksOf: ReadonlyMap<string, readonly Hook[]> = new Map([
  ...each(HOLD, "UseVoucher HoldEnds"),
  ...each([...HOLD, "afterSale"], "ReleaseHold"),
  ...each(["afterSale"], "ExchangeHold ChoosePriceTypes SetCustomFields WaiveFee ApplyVoucher"),
]);
