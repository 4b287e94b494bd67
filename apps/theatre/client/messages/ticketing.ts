import type { ApiOf, JsonNamesOf, JsonOf } from "@lockstep/domain/contract/wire/json/api-types";
import type { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";

type Contract = typeof ticketingContract;

/** All requests and channels by path. */
export interface Api extends ApiOf<Contract> {}

export type EntryState = JsonNamesOf<Contract, "EntryState">;
export type RefundState = JsonNamesOf<Contract, "RefundState">;
export type LedgerState = JsonNamesOf<Contract, "LedgerState">;
export type SectionKind = JsonNamesOf<Contract, "SectionKind">;
export type SeatState = JsonNamesOf<Contract, "SeatState">;
export type SalePhase = JsonNamesOf<Contract, "SalePhase">;
export type SaleSwitch = JsonNamesOf<Contract, "SaleSwitch">;
export type SiteTopic = JsonNamesOf<Contract, "SiteTopic">;
export type SeatUse = JsonNamesOf<Contract, "SeatUse">;
export type PaymentOutcome = JsonNamesOf<Contract, "PaymentOutcome">;
export type PaymentStatus = JsonNamesOf<Contract, "PaymentStatus">;
export type RefundCause = JsonNamesOf<Contract, "RefundCause">;
export type ReversalStatus = JsonNamesOf<Contract, "ReversalStatus">;
export type OrderStep = JsonNamesOf<Contract, "OrderStep">;
export type PaymentWay = JsonNamesOf<Contract, "PaymentWay">;
export type BankCause = JsonNamesOf<Contract, "BankCause">;
export type Target = JsonNamesOf<Contract, "Target">;
export type AssignedAs = JsonNamesOf<Contract, "AssignedAs">;
export type Together = JsonNamesOf<Contract, "Together">;
export type HoldStatus = JsonNamesOf<Contract, "HoldStatus">;
export type RefundWay = JsonNamesOf<Contract, "RefundWay">;
export type TicketStatus = JsonNamesOf<Contract, "TicketStatus">;
export type QuestionKind = JsonNamesOf<Contract, "QuestionKind">;
export type ProductStatus = JsonNamesOf<Contract, "ProductStatus">;
export type SeatAttributes = JsonNamesOf<Contract, "SeatAttributes">;

export interface CreateChart extends JsonOf<Contract, "CreateChart"> {}
export interface AddSection extends JsonOf<Contract, "AddSection"> {}
export interface AddSeats extends JsonOf<Contract, "AddSeats"> {}
export interface SetTimeZone extends JsonOf<Contract, "SetTimeZone"> {}
export interface SealChart extends JsonOf<Contract, "SealChart"> {}
export interface BuildChart extends JsonOf<Contract, "BuildChart"> {}
export interface CreateShow extends JsonOf<Contract, "CreateShow"> {}
export interface ChangeSale extends JsonOf<Contract, "ChangeSale"> {}
export interface HoldSeats extends JsonOf<Contract, "HoldSeats"> {}
export interface HoldBestAvailable extends JsonOf<Contract, "HoldBestAvailable"> {}
export interface HoldPlaces extends JsonOf<Contract, "HoldPlaces"> {}
export interface ExtendHold extends JsonOf<Contract, "ExtendHold"> {}
export interface ReleaseHold extends JsonOf<Contract, "ReleaseHold"> {}
export interface BuyHold extends JsonOf<Contract, "BuyHold"> {}
export interface ExchangeHold extends JsonOf<Contract, "ExchangeHold"> {}
export interface RefundTickets extends JsonOf<Contract, "RefundTickets"> {}
export interface ChoosePriceTypes extends JsonOf<Contract, "ChoosePriceTypes"> {}
export interface ReserveHold extends JsonOf<Contract, "ReserveHold"> {}
export interface ChangeShow extends JsonOf<Contract, "ChangeShow"> {}
export interface ChangePrices extends JsonOf<Contract, "ChangePrices"> {}
export interface ChangeCapacity extends JsonOf<Contract, "ChangeCapacity"> {}
export interface AssignSeats extends JsonOf<Contract, "AssignSeats"> {}
export interface RepeatShow extends JsonOf<Contract, "RepeatShow"> {}
export interface SettleShow extends JsonOf<Contract, "SettleShow"> {}
export interface SettleOrganiser extends JsonOf<Contract, "SettleOrganiser"> {}
export interface CancelShow extends JsonOf<Contract, "CancelShow"> {}
export interface CheckIn extends JsonOf<Contract, "CheckIn"> {}
export interface CheckOut extends JsonOf<Contract, "CheckOut"> {}
export interface ReturnTickets extends JsonOf<Contract, "ReturnTickets"> {}
export interface ExchangeTickets extends JsonOf<Contract, "ExchangeTickets"> {}
export interface TransferTickets extends JsonOf<Contract, "TransferTickets"> {}
export interface OfferTicket extends JsonOf<Contract, "OfferTicket"> {}
export interface BuyOffer extends JsonOf<Contract, "BuyOffer"> {}
export interface BuyHolds extends JsonOf<Contract, "BuyHolds"> {}
export interface SellHold extends JsonOf<Contract, "SellHold"> {}
export interface RequestPayment extends JsonOf<Contract, "RequestPayment"> {}
export interface ReportPayment extends JsonOf<Contract, "ReportPayment"> {}
export interface ReportRefund extends JsonOf<Contract, "ReportRefund"> {}
export interface OpenQueue extends JsonOf<Contract, "OpenQueue"> {}
export interface JoinQueue extends JsonOf<Contract, "JoinQueue"> {}
export interface CreateVoucher extends JsonOf<Contract, "CreateVoucher"> {}
export interface UseVoucher extends JsonOf<Contract, "UseVoucher"> {}
export interface VoucherList extends JsonOf<Contract, "VoucherList"> {}
export interface JoinWaitingList extends JsonOf<Contract, "JoinWaitingList"> {}
export interface ConfirmCustomer extends JsonOf<Contract, "ConfirmCustomer"> {}
export interface StoreContact extends JsonOf<Contract, "StoreContact"> {}
export interface Contact extends JsonOf<Contract, "Contact"> {}
export interface ContactStored extends JsonOf<Contract, "ContactStored"> {}
export interface ForgetCustomer extends JsonOf<Contract, "ForgetCustomer"> {}
export interface EncryptPlainData extends JsonOf<Contract, "EncryptPlainData"> {}
export interface PlainData extends JsonOf<Contract, "PlainData"> {}
export interface PlainDataList extends JsonOf<Contract, "PlainDataList"> {}
export interface PlainDataEncrypted extends JsonOf<Contract, "PlainDataEncrypted"> {}
export interface CustomerForgotten extends JsonOf<Contract, "CustomerForgotten"> {}
export interface ContactDetails extends JsonOf<Contract, "ContactDetails"> {}
export interface LeaveWaitingList extends JsonOf<Contract, "LeaveWaitingList"> {}
export interface LimitVoucher extends JsonOf<Contract, "LimitVoucher"> {}
export interface StoreSeries extends JsonOf<Contract, "StoreSeries"> {}
export interface HoldSeries extends JsonOf<Contract, "HoldSeries"> {}

export interface Shows extends JsonOf<Contract, "Shows"> {}
export interface Show extends JsonOf<Contract, "Show"> {}
export interface Chart extends JsonOf<Contract, "Chart"> {}
export interface SectionSeats extends JsonOf<Contract, "SectionSeats"> {}
export interface SeatMap extends JsonOf<Contract, "SeatMap"> {}
export interface Hold extends JsonOf<Contract, "Hold"> {}
export interface Ticket extends JsonOf<Contract, "Ticket"> {}
export interface Tickets extends JsonOf<Contract, "Tickets"> {}
export interface Holds extends JsonOf<Contract, "Holds"> {}
export interface Takings extends JsonOf<Contract, "Takings"> {}
export interface OfficeFigures extends JsonOf<Contract, "OfficeFigures"> {}
export interface ShowReport extends JsonOf<Contract, "ShowReport"> {}
export interface SalesAccess extends JsonOf<Contract, "SalesAccess"> {}
export interface FreePlaces extends JsonOf<Contract, "FreePlaces"> {}
export interface SetSiteText extends JsonOf<Contract, "SetSiteText"> {}
export interface UploadSitePicture extends JsonOf<Contract, "UploadSitePicture"> {}
export interface ResetSiteItem extends JsonOf<Contract, "ResetSiteItem"> {}
export interface SetBankAccount extends JsonOf<Contract, "SetBankAccount"> {}
export interface SetReturnPolicy extends JsonOf<Contract, "SetReturnPolicy"> {}
export interface NamePriceBands extends JsonOf<Contract, "NamePriceBands"> {}
export interface SiteRevisions extends JsonOf<Contract, "SiteRevisions"> {}
export interface SiteItems extends JsonOf<Contract, "SiteItems"> {}
export interface VenueSettings extends JsonOf<Contract, "VenueSettings"> {}
export interface PriceBands extends JsonOf<Contract, "PriceBands"> {}
export interface SiteItem extends JsonOf<Contract, "SiteItem"> {}
export interface Availability extends JsonOf<Contract, "Availability"> {}
export interface SiteChanged extends JsonOf<Contract, "SiteChanged"> {}
export interface SiteRevisionDetails extends JsonOf<Contract, "SiteRevisionDetails"> {}
export interface SiteItemList extends JsonOf<Contract, "SiteItemList"> {}
export interface VenueSettingsDetails extends JsonOf<Contract, "VenueSettingsDetails"> {}
export interface PriceBandList extends JsonOf<Contract, "PriceBandList"> {}
export interface SiteItemDetails extends JsonOf<Contract, "SiteItemDetails"> {}
export interface AvailabilityList extends JsonOf<Contract, "AvailabilityList"> {}
export interface CorrectTax extends JsonOf<Contract, "CorrectTax"> {}
export interface TaxCorrected extends JsonOf<Contract, "TaxCorrected"> {}
export interface Halls extends JsonOf<Contract, "Halls"> {}
export interface NextPrices extends JsonOf<Contract, "NextPrices"> {}
export interface NextShowId extends JsonOf<Contract, "NextShowId"> {}
export interface TicketsOfShow extends JsonOf<Contract, "TicketsOfShow"> {}
export interface ExchangePrice extends JsonOf<Contract, "ExchangePrice"> {}
export interface ExchangePriceDetails extends JsonOf<Contract, "ExchangePriceDetails"> {}
export interface Offers extends JsonOf<Contract, "Offers"> {}
export interface Payment extends JsonOf<Contract, "Payment"> {}
export interface DuePayments extends JsonOf<Contract, "DuePayments"> {}
export interface QueuePlace extends JsonOf<Contract, "QueuePlace"> {}
export interface Queue extends JsonOf<Contract, "Queue"> {}
export interface WaitingList extends JsonOf<Contract, "WaitingList"> {}
export interface Series extends JsonOf<Contract, "Series"> {}
export interface SeriesList extends JsonOf<Contract, "SeriesList"> {}

export interface ChartChanged extends JsonOf<Contract, "ChartChanged"> {}
export interface ShowChanged extends JsonOf<Contract, "ShowChanged"> {}
export interface HoldPlaced extends JsonOf<Contract, "HoldPlaced"> {}
export interface HoldExtended extends JsonOf<Contract, "HoldExtended"> {}
export interface HoldReleased extends JsonOf<Contract, "HoldReleased"> {}
export interface HoldBought extends JsonOf<Contract, "HoldBought"> {}
export interface RefundMade extends JsonOf<Contract, "RefundMade"> {}
export interface ShowList extends JsonOf<Contract, "ShowList"> {}
export interface ShowDetails extends JsonOf<Contract, "ShowDetails"> {}
export interface ChartDetails extends JsonOf<Contract, "ChartDetails"> {}
export interface SectionSeatList extends JsonOf<Contract, "SectionSeatList"> {}
export interface SeatMapImage extends JsonOf<Contract, "SeatMapImage"> {}
export interface HoldDetails extends JsonOf<Contract, "HoldDetails"> {}
export interface TicketDetails extends JsonOf<Contract, "TicketDetails"> {}
export interface TicketList extends JsonOf<Contract, "TicketList"> {}
export interface HoldList extends JsonOf<Contract, "HoldList"> {}
export interface OrganiserSettled extends JsonOf<Contract, "OrganiserSettled"> {}
export interface TakingsDetails extends JsonOf<Contract, "TakingsDetails"> {}
export interface ShowSettled extends JsonOf<Contract, "ShowSettled"> {}
export interface OfficeFiguresDetails extends JsonOf<Contract, "OfficeFiguresDetails"> {}
export interface ShowReportDetails extends JsonOf<Contract, "ShowReportDetails"> {}
export interface SalesOpen extends JsonOf<Contract, "SalesOpen"> {}
export interface FreePlaceList extends JsonOf<Contract, "FreePlaceList"> {}
export interface HallList extends JsonOf<Contract, "HallList"> {}
export interface FreeShowId extends JsonOf<Contract, "FreeShowId"> {}
export interface NextPriceDetails extends JsonOf<Contract, "NextPriceDetails"> {}
export interface TicketScanned extends JsonOf<Contract, "TicketScanned"> {}
export interface ShowTicketList extends JsonOf<Contract, "ShowTicketList"> {}
export interface TicketsExchanged extends JsonOf<Contract, "TicketsExchanged"> {}
export interface TicketsMoved extends JsonOf<Contract, "TicketsMoved"> {}
export interface TicketOffered extends JsonOf<Contract, "TicketOffered"> {}
export interface OfferList extends JsonOf<Contract, "OfferList"> {}
export interface HoldsBought extends JsonOf<Contract, "HoldsBought"> {}
export interface PaymentRequested extends JsonOf<Contract, "PaymentRequested"> {}
export interface PaymentSettled extends JsonOf<Contract, "PaymentSettled"> {}
export interface PaymentDetails extends JsonOf<Contract, "PaymentDetails"> {}
export interface RefundNoted extends JsonOf<Contract, "RefundNoted"> {}
export interface DuePaymentList extends JsonOf<Contract, "DuePaymentList"> {}
export interface QueueChanged extends JsonOf<Contract, "QueueChanged"> {}
export interface QueuePlaceDetails extends JsonOf<Contract, "QueuePlaceDetails"> {}
export interface CustomerConfirmed extends JsonOf<Contract, "CustomerConfirmed"> {}
export interface VoucherStored extends JsonOf<Contract, "VoucherStored"> {}
export interface VoucherUsed extends JsonOf<Contract, "VoucherUsed"> {}
export interface Vouchers extends JsonOf<Contract, "Vouchers"> {}
export interface WaitingListPlace extends JsonOf<Contract, "WaitingListPlace"> {}
export interface WithdrawVoucher extends JsonOf<Contract, "WithdrawVoucher"> {}
export interface SeriesStored extends JsonOf<Contract, "SeriesStored"> {}
export interface SeriesHeld extends JsonOf<Contract, "SeriesHeld"> {}
export interface SeriesDetails extends JsonOf<Contract, "SeriesDetails"> {}
export interface SeriesPage extends JsonOf<Contract, "SeriesPage"> {}

export interface SaleChanged extends JsonOf<Contract, "SaleChanged"> {}
export interface SeatsChanged extends JsonOf<Contract, "SeatsChanged"> {}
export interface HoldChanged extends JsonOf<Contract, "HoldChanged"> {}
export interface TicketsIssued extends JsonOf<Contract, "TicketsIssued"> {}
export interface TicketsRefunded extends JsonOf<Contract, "TicketsRefunded"> {}
export interface TicketsPaid extends JsonOf<Contract, "TicketsPaid"> {}
export interface TicketPlaces extends JsonOf<Contract, "TicketPlaces"> {}
export interface ShowPutAway extends JsonOf<Contract, "ShowPutAway"> {}
export interface TicketEntered extends JsonOf<Contract, "TicketEntered"> {}
export interface TicketHanded extends JsonOf<Contract, "TicketHanded"> {}
export interface GuestNamed extends JsonOf<Contract, "GuestNamed"> {}
export interface PaymentDue extends JsonOf<Contract, "PaymentDue"> {}
export interface PaymentChanged extends JsonOf<Contract, "PaymentChanged"> {}
export interface RefundDue extends JsonOf<Contract, "RefundDue"> {}
export interface WriteInvoice extends JsonOf<Contract, "WriteInvoice"> {}
export interface CancelInvoice extends JsonOf<Contract, "CancelInvoice"> {}
export interface ForgetGuest extends JsonOf<Contract, "ForgetGuest"> {}
export interface PayRefund extends JsonOf<Contract, "PayRefund"> {}
export interface BeginRefund extends JsonOf<Contract, "BeginRefund"> {}
export interface ReportReversal extends JsonOf<Contract, "ReportReversal"> {}
export interface RefundBegun extends JsonOf<Contract, "RefundBegun"> {}
export interface ReversalNoted extends JsonOf<Contract, "ReversalNoted"> {}
export interface ReopenRefund extends JsonOf<Contract, "ReopenRefund"> {}
export interface Invoice extends JsonOf<Contract, "Invoice"> {}
export interface OpenInvoices extends JsonOf<Contract, "OpenInvoices"> {}
export interface CreditNotes extends JsonOf<Contract, "CreditNotes"> {}
export interface OwedMoney extends JsonOf<Contract, "OwedMoney"> {}
export interface InvoiceDetails extends JsonOf<Contract, "InvoiceDetails"> {}
export interface BankEntryStatus extends JsonOf<Contract, "BankEntryStatus"> {}
export interface BankEntryList extends JsonOf<Contract, "BankEntryList"> {}
export interface BankCandidateList extends JsonOf<Contract, "BankCandidateList"> {}
export interface BankComparison extends JsonOf<Contract, "BankComparison"> {}
export interface InvoiceList extends JsonOf<Contract, "InvoiceList"> {}
export interface CreditNoteList extends JsonOf<Contract, "CreditNoteList"> {}
export interface GuestForgotten extends JsonOf<Contract, "GuestForgotten"> {}
export interface InvoiceChanged extends JsonOf<Contract, "InvoiceChanged"> {}
export interface OwedMoneyList extends JsonOf<Contract, "OwedMoneyList"> {}
export interface ReceiptIssued extends JsonOf<Contract, "ReceiptIssued"> {}
export interface RecipientEncrypted extends JsonOf<Contract, "RecipientEncrypted"> {}
export interface QueueMoved extends JsonOf<Contract, "QueueMoved"> {}
export interface SeatsOffered extends JsonOf<Contract, "SeatsOffered"> {}
export interface WriteToGuests extends JsonOf<Contract, "WriteToGuests"> {}
export interface SendTicketsAgain extends JsonOf<Contract, "SendTicketsAgain"> {}
export interface TakeMails extends JsonOf<Contract, "TakeMails"> {}
export interface ChooseLanguage extends JsonOf<Contract, "ChooseLanguage"> {}
export interface ReportMail extends JsonOf<Contract, "ReportMail"> {}
export interface Mails extends JsonOf<Contract, "Mails"> {}
export interface WaitingMail extends JsonOf<Contract, "WaitingMail"> {}
export interface WaitingMailDetails extends JsonOf<Contract, "WaitingMailDetails"> {}
export interface Letter extends JsonOf<Contract, "Letter"> {}
export interface LanguageChosen extends JsonOf<Contract, "LanguageChosen"> {}
export interface GuestsWritten extends JsonOf<Contract, "GuestsWritten"> {}
export interface TicketsRequested extends JsonOf<Contract, "TicketsRequested"> {}
export interface TakenMails extends JsonOf<Contract, "TakenMails"> {}
export interface MailNoted extends JsonOf<Contract, "MailNoted"> {}
export interface MailList extends JsonOf<Contract, "MailList"> {}
export interface LetterDetails extends JsonOf<Contract, "LetterDetails"> {}

export interface RecordTransfer extends JsonOf<Contract, "RecordTransfer"> {}
export interface AssignTransfer extends JsonOf<Contract, "AssignTransfer"> {}
export interface DismissTransfer extends JsonOf<Contract, "DismissTransfer"> {}
export interface StoreBankLayout extends JsonOf<Contract, "StoreBankLayout"> {}
export interface Transfer extends JsonOf<Contract, "Transfer"> {}
export interface OpenTransfers extends JsonOf<Contract, "OpenTransfers"> {}
export interface BankLayouts extends JsonOf<Contract, "BankLayouts"> {}
export interface TransferState extends JsonOf<Contract, "TransferState"> {}
export interface TransferList extends JsonOf<Contract, "TransferList"> {}
export interface BankLayoutList extends JsonOf<Contract, "BankLayoutList"> {}

export interface SetCustomFields extends JsonOf<Contract, "SetCustomFields"> {}
export interface CustomFields extends JsonOf<Contract, "CustomFields"> {}
export interface HoldFields extends JsonOf<Contract, "HoldFields"> {}
export interface TicketFields extends JsonOf<Contract, "TicketFields"> {}
export interface CustomFieldList extends JsonOf<Contract, "CustomFieldList"> {}
export interface HoldFieldDetails extends JsonOf<Contract, "HoldFieldDetails"> {}
export interface TicketFieldList extends JsonOf<Contract, "TicketFieldList"> {}
export interface PurchaseFieldsChanged extends JsonOf<Contract, "PurchaseFieldsChanged"> {}
export interface ChangeOrder extends JsonOf<Contract, "ChangeOrder"> {}
export interface ResendOrder extends JsonOf<Contract, "ResendOrder"> {}
export interface PayOrder extends JsonOf<Contract, "PayOrder"> {}
export interface CancelOrder extends JsonOf<Contract, "CancelOrder"> {}
export interface FileRefund extends JsonOf<Contract, "FileRefund"> {}
export interface SetRefundAccount extends JsonOf<Contract, "SetRefundAccount"> {}
export interface Order extends JsonOf<Contract, "Order"> {}
export interface Prepayment extends JsonOf<Contract, "Prepayment"> {}
export interface PrepaymentDetails extends JsonOf<Contract, "PrepaymentDetails"> {}
export interface BuyerOrders extends JsonOf<Contract, "BuyerOrders"> {}
export interface OrderUpdated extends JsonOf<Contract, "OrderUpdated"> {}
export interface OrderDetails extends JsonOf<Contract, "OrderDetails"> {}
export interface OrderPaymentList extends JsonOf<Contract, "OrderPaymentList"> {}
export interface RefundFileDetails extends JsonOf<Contract, "RefundFileDetails"> {}
export interface BuyerOrderList extends JsonOf<Contract, "BuyerOrderList"> {}
export interface OrderChanged extends JsonOf<Contract, "OrderChanged"> {}
export interface OrderNoted extends JsonOf<Contract, "OrderNoted"> {}
export interface ReversePayment extends JsonOf<Contract, "ReversePayment"> {}
export interface CreateRefundFile extends JsonOf<Contract, "CreateRefundFile"> {}
export interface DiscardRefundFile extends JsonOf<Contract, "DiscardRefundFile"> {}
export interface RecordBankEntry extends JsonOf<Contract, "RecordBankEntry"> {}
export interface RecordBankBalance extends JsonOf<Contract, "RecordBankBalance"> {}
export interface AssignBankEntry extends JsonOf<Contract, "AssignBankEntry"> {}
export interface UndoBankEntry extends JsonOf<Contract, "UndoBankEntry"> {}
export interface DecideBankDuplicate extends JsonOf<Contract, "DecideBankDuplicate"> {}
export interface AcceptBankGap extends JsonOf<Contract, "AcceptBankGap"> {}
export interface OrderPayments extends JsonOf<Contract, "OrderPayments"> {}
export interface RefundFile extends JsonOf<Contract, "RefundFile"> {}
export interface KnownBankEntries extends JsonOf<Contract, "KnownBankEntries"> {}
export interface BankEntries extends JsonOf<Contract, "BankEntries"> {}
export interface BankMatch extends JsonOf<Contract, "BankMatch"> {}
export interface BankCandidates extends JsonOf<Contract, "BankCandidates"> {}
export interface BankReconciliation extends JsonOf<Contract, "BankReconciliation"> {}
export interface RefundFileNoted extends JsonOf<Contract, "RefundFileNoted"> {}
export interface BankBalanceNoted extends JsonOf<Contract, "BankBalanceNoted"> {}
export interface KnownBankEntryList extends JsonOf<Contract, "KnownBankEntryList"> {}
export interface BankMatchDetails extends JsonOf<Contract, "BankMatchDetails"> {}
export interface DocumentIssued extends JsonOf<Contract, "DocumentIssued"> {}
export interface LetterheadRead extends JsonOf<Contract, "LetterheadRead"> {}
export interface WaiveFee extends JsonOf<Contract, "WaiveFee"> {}
export interface ApplyVoucher extends JsonOf<Contract, "ApplyVoucher"> {}
export interface SeatHolder extends JsonOf<Contract, "SeatHolder"> {}
export interface SeatHolderDetails extends JsonOf<Contract, "SeatHolderDetails"> {}
export interface EraseOrders extends JsonOf<Contract, "EraseOrders"> {}
export interface ErasurePlan extends JsonOf<Contract, "ErasurePlan"> {}
export interface GuestRecords extends JsonOf<Contract, "GuestRecords"> {}
export interface ErasureDetails extends JsonOf<Contract, "ErasureDetails"> {}
export interface GuestRecordList extends JsonOf<Contract, "GuestRecordList"> {}
export interface RefundQuote extends JsonOf<Contract, "RefundQuote"> {}
export interface RefundQuoteDetails extends JsonOf<Contract, "RefundQuoteDetails"> {}
export interface SetVenuePayee extends JsonOf<Contract, "SetVenuePayee"> {}
export interface SettlementQuote extends JsonOf<Contract, "SettlementQuote"> {}
export interface SettlementQuoteDetails extends JsonOf<Contract, "SettlementQuoteDetails"> {}
export interface TransfersWithdrawn extends JsonOf<Contract, "TransfersWithdrawn"> {}
export interface VoidSale extends JsonOf<Contract, "VoidSale"> {}
export interface WithdrawTransfers extends JsonOf<Contract, "WithdrawTransfers"> {}
export interface SetQuota extends JsonOf<Contract, "SetQuota"> {}
export interface SetProduct extends JsonOf<Contract, "SetProduct"> {}
export interface HoldProducts extends JsonOf<Contract, "HoldProducts"> {}
export interface ChangeProducts extends JsonOf<Contract, "ChangeProducts"> {}
export interface Products extends JsonOf<Contract, "Products"> {}
export interface QuotaStored extends JsonOf<Contract, "QuotaStored"> {}
export interface ProductStored extends JsonOf<Contract, "ProductStored"> {}
export interface ProductList extends JsonOf<Contract, "ProductList"> {}
export interface SetAnswers extends JsonOf<Contract, "SetAnswers"> {}
export interface Attendees extends JsonOf<Contract, "Attendees"> {}
export interface AnswersStored extends JsonOf<Contract, "AnswersStored"> {}
export interface AttendeeList extends JsonOf<Contract, "AttendeeList"> {}
