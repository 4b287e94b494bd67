import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import { AccountsClient, encoders } from "@lockstep/domain/accounts/accounts-messages";
import { Role } from "@lockstep/domain/contract/context";
import type { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import type { Caller } from "@lockstep/domain/contract/cluster-port";
import { chartCommands, type HallPlan, type RowPlan } from "@lockstep/domain/ticketing/halls/hall-plan";
import {
  encoders as ticketingEncoders,
  TicketingClient,
} from "@lockstep/domain/ticketing/ticketing-messages";
import { done, PortChannel } from "../bench/port-channel.ts";
import { Flood } from "./flood.ts";

export const OPERATOR: Caller = { principalId: 1, roles: Role.Operator };
export const SHOW_ID = 1;
export const ROWS_PER_SECTION = 10;
export const SEATS_PER_ROW = 30;
export const PRICE = 5_000;
export const PARTY_MAX = 4;
/**
 * Length of a hold: enough for a customer that looks at many places, and short enough for many holds to end within a
 * run.
 */
export const HOLD_US = 20_000_000;
const ADMISSION_US = 60_000_000;
/** Account of the payee; those of the customers follow. */
export const PAYEE_ACCOUNT = 1;
const FIRST_CUSTOMER = 2;
const HOUR_US = 3_600_000_000;

/** Size of the arena and its crowd. */
export interface ArenaSize {
  readonly sections: number;
  readonly seats: number;
  readonly customers: number;
  readonly admissionsPerSecond: number;
}

/**
 * @param percent percentage of 60,000 seats in 200 sections, 500,000 customers in the queue, and 500 admissions a
 *   second
 */
export function arenaOf(percent: number): ArenaSize {
  const sections = 2 * percent;
  const seats = sections * ROWS_PER_SECTION * SEATS_PER_ROW;
  return { sections, seats, customers: 5_000 * percent, admissionsPerSecond: 5 * percent };
}

/** Returns the account of a customer, counted from 0 in the order of joining. */
export function accountOf(customer: number): number {
  return FIRST_CUSTOMER + customer;
}

/** Returns the owner of an account; each account has its own. */
export function callerOf(accountId: number): Caller {
  return { principalId: 1_000 + accountId, roles: Role.Trader };
}

/** Opens a show in an arena, with a queue in which all customers wait. */
export async function openArena(
  client: ClusterClient,
  size: ArenaSize,
  tell: (what: string) => void,
): Promise<void> {
  await openShow(client, size);
  const join = new ticketingEncoders.JoinQueue();
  tell("the customers join the queue");
  await openQueue(new PortChannel(client), Date.now() * 1_000 + HOUR_US, 0);
  await new Flood(client).send(size.customers, (nth, message) => {
    join.claim(message).set({ showId: SHOW_ID, accountId: accountOf(nth) });
    return callerOf(accountOf(nth));
  });
}

/** Opens the payee's account, and gives each customer money for its party. */
export async function openAccounts(client: ClusterClient, customers: number): Promise<void> {
  const channel = new PortChannel(client);
  const flood = new Flood(client);
  done(await new AccountsClient(channel).createAsset({ code: "EUR", decimals: 2 }));
  const open = new encoders.OpenAccount();
  const deposit = new encoders.Deposit();
  await flood.send(FIRST_CUSTOMER + customers - 1, (nth, message) => {
    open.claim(message).ownerPrincipalId = callerOf(PAYEE_ACCOUNT + nth).principalId;
    return OPERATOR;
  });
  await flood.send(customers, (nth, message) => {
    deposit.claim(message).set({ accountId: accountOf(nth), assetId: 1, amount: PARTY_MAX * PRICE });
    return OPERATOR;
  });
}

/** Puts a show on sale to customers with money. */
export async function openShow(
  client: ClusterClient,
  { sections, customers }: Pick<ArenaSize, "sections" | "customers">,
): Promise<void> {
  await openAccounts(client, customers);
  const flood = new Flood(client);
  const commands = chartCommands(planOf(sections));
  await flood.send(commands.length, (nth, message) => write(commands[nth], message));
  await flood.send(1, (_nth, message) => {
    new ticketingEncoders.CreateShow().claim(message).set({
      showId: SHOW_ID,
      chartId: 1,
      assetId: 1,
      payeeAccountId: PAYEE_ACCOUNT,
      onSaleAt: 0,
      holdDurationUs: HOLD_US,
      extensionUs: 0,
      accountSeatsMax: PARTY_MAX,
      prices: [{ category: 1, price: PRICE }],
      name: "The show of the year",
    });
    return OPERATOR;
  });
}

/** Sets the time of the draw and the rate of admissions. */
export async function openQueue(
  channel: PortChannel,
  drawAt: number,
  admissionsPerSecond: number,
): Promise<void> {
  const terms = { showId: SHOW_ID, drawAt, admissionsPerSecond, admissionUs: ADMISSION_US };
  done(await new TicketingClient(channel).openQueue(terms));
}

function write(command: Uint8Array, message: MessageBuffer): Caller {
  const at = message.claim(command.length);
  new Uint8Array(message.view.buffer, message.view.byteOffset + at, command.length).set(command);
  return OPERATOR;
}

function planOf(sections: number): HallPlan {
  return {
    chartId: 1,
    name: "Arena",
    focalX: 0,
    focalY: 0,
    sections: Array.from({ length: sections }, (_, section) => ({
      name: `Block ${section + 1}`,
      rows: Array.from({ length: ROWS_PER_SECTION }, (_unused, row) => rowOf(section, row)),
    })),
  };
}

/** Places a row of seats: eight blocks side by side, and the next eight behind them. */
function rowOf(section: number, row: number): RowPlan {
  const left = ((section % 8) - 4) * (SEATS_PER_ROW + 2);
  const y = 10 + Math.floor(section / 8) * (ROWS_PER_SECTION + 2) + row;
  const seats = Array.from({ length: SEATS_PER_ROW }, (_, seat) => {
    return { label: `${seat + 1}`, x: left + seat, y, category: 1, attributes: 0, besidePrevious: seat > 0 };
  });
  return { name: `${row + 1}`, seats };
}
