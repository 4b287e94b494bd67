import type { AccountsMessages } from "@lockstep/domain/accounts/accounts-messages";
import { ticketingCodecs, type TicketingMessages } from "@lockstep/domain/ticketing/ticketing-messages";
import { type RequestEncoder, requestEncoder } from "@lockstep/test-kit/drawing/request-encoder";
import {
  type OperatorCommands,
  operatorCommands,
  type OwnerCommands,
  ownerCommands,
} from "@lockstep/test-kit/simulator/workloads/accounts-setup";

type Messages = AccountsMessages & TicketingMessages;

export const encodeRequest: RequestEncoder<Messages> = requestEncoder<Messages>(ticketingCodecs);
export const byOperator: OperatorCommands<Messages> = operatorCommands<Messages>(encodeRequest);
export const by: OwnerCommands<Messages> = ownerCommands<Messages>(encodeRequest);
