import type { ApiOf, JsonNamesOf, JsonOf } from "@lockstep/domain/contract/wire/json/api-types";
import type { ticketingHistoryContract } from "@lockstep/domain/ticketing/ticketing-history-contract";

type Contract = typeof ticketingHistoryContract;

/** All requests and channels by path. */
export interface Api extends ApiOf<Contract> {}

export type TicketStatus = JsonNamesOf<Contract, "TicketStatus">;
export type OrderStep = JsonNamesOf<Contract, "OrderStep">;
export type PaymentWay = JsonNamesOf<Contract, "PaymentWay">;

export interface SoldTickets extends JsonOf<Contract, "SoldTickets"> {}
export interface AccountTickets extends JsonOf<Contract, "AccountTickets"> {}
export interface ShowSales extends JsonOf<Contract, "ShowSales"> {}
export interface Receipts extends JsonOf<Contract, "Receipts"> {}
export interface ReceiptSums extends JsonOf<Contract, "ReceiptSums"> {}
export interface ClerkCash extends JsonOf<Contract, "ClerkCash"> {}
export interface CustomerReceipts extends JsonOf<Contract, "CustomerReceipts"> {}
export interface WrittenInvoices extends JsonOf<Contract, "WrittenInvoices"> {}
export interface Payees extends JsonOf<Contract, "Payees"> {}
export interface PastShow extends JsonOf<Contract, "PastShow"> {}

export interface TicketPage extends JsonOf<Contract, "TicketPage"> {}
export interface SalesReport extends JsonOf<Contract, "SalesReport"> {}
export interface ReceiptPage extends JsonOf<Contract, "ReceiptPage"> {}
export interface ReceiptSumList extends JsonOf<Contract, "ReceiptSumList"> {}
export interface ClerkCashList extends JsonOf<Contract, "ClerkCashList"> {}
export interface InvoiceLinePage extends JsonOf<Contract, "InvoiceLinePage"> {}
export interface PayeeList extends JsonOf<Contract, "PayeeList"> {}
export interface PastShowDetails extends JsonOf<Contract, "PastShowDetails"> {}
export interface FindOrders extends JsonOf<Contract, "FindOrders"> {}
export interface OrderRecord extends JsonOf<Contract, "OrderRecord"> {}
export interface DocumentPage extends JsonOf<Contract, "DocumentPage"> {}
export interface DocumentDetails extends JsonOf<Contract, "DocumentDetails"> {}
export interface OrderPage extends JsonOf<Contract, "OrderPage"> {}
export interface OrderRecordDetails extends JsonOf<Contract, "OrderRecordDetails"> {}
export interface FindGuests extends JsonOf<Contract, "FindGuests"> {}
export interface GuestTicketList extends JsonOf<Contract, "GuestTicketList"> {}
export interface IssuedDocuments extends JsonOf<Contract, "IssuedDocuments"> {}
export interface InvoiceDocuments extends JsonOf<Contract, "InvoiceDocuments"> {}
export interface Document extends JsonOf<Contract, "Document"> {}
export interface KeyUses extends JsonOf<Contract, "KeyUses"> {}
export interface KeyUseList extends JsonOf<Contract, "KeyUseList"> {}
