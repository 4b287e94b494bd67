import type { AccountsMessages } from "@lockstep/domain/accounts/accounts-messages";
import { exchangeCodecs, type ExchangeMessages } from "@lockstep/domain/exchange/exchange-messages";
import { ticketingCodecs, type TicketingMessages } from "@lockstep/domain/ticketing/ticketing-messages";
import {
  type RequestEncoder,
  requestEncoder,
  type RequestsOf,
} from "@lockstep/test-kit/drawing/request-encoder";
import {
  type OperatorCommands,
  operatorCommands,
  type OwnerCommands,
  ownerCommands,
} from "@lockstep/test-kit/simulator/workloads/accounts-setup";

type Messages = AccountsMessages & ExchangeMessages & TicketingMessages;
/** Commands and queries of the exchange and the ticket office, which released versions of the test kit encode. */
export type Requests = RequestsOf<Messages>;

export const encodeRequest: RequestEncoder<Messages> = requestEncoder<Messages>([
  ...exchangeCodecs,
  ...ticketingCodecs,
]);
export const byOperator: OperatorCommands<Messages> = operatorCommands<Messages>(encodeRequest);
export const by: OwnerCommands<Messages> = ownerCommands<Messages>(encodeRequest);
