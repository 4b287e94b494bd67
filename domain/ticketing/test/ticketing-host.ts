import { EXTERNAL_ACCOUNT } from "../../accounts/accounts.ts";
import { Ledger } from "../../accounts/ledger.ts";
import { Role } from "../../contract/context.ts";
import { protocol } from "../../contract/protocol.ts";
import { ticketingContract } from "../ticketing-contract.ts";
import { type TicketingLimits, ticketingLimits } from "../ticketing-limits.ts";
import { decoders, ticketingCodecs, ticketingService } from "../ticketing-messages.ts";
import { Ticketing } from "../ticketing-service.ts";
import { type Outcome, Scenario } from "../../contract/test/scenario.ts";
import { loadState, recordState } from "../../contract/test/state-record.ts";

/** A message as a plain object with its name. A rejection has the name of its code, and its value. */
export interface Message {
  readonly message: string;
  readonly [field: string]: unknown;
}

export interface Caller {
  readonly principalId: number;
  readonly roles: number;
}

export const operator: Caller = { principalId: 9, roles: Role.Operator };

/** Returns the customer whose account has the same number. */
export function customer(principalId: number): Caller {
  return { principalId, roles: Role.Trader };
}

export const payee = 1;
export const customerMoney = 100_000;

const ticketingProtocol = protocol(ticketingContract, ticketingCodecs);

/**
 * A box office with accounts: account 1 receives the payments, 2 and 3 belong to customers with 1,000.00
 * each. After every step, the host checks the invariants of the box office and of the accounts, and the
 * timers.
 */
export class BoxOfficeHost {
  now = 1_000_000;
  readonly ledger: Ledger;
  ticketing: Ticketing;
  private readonly scenario: Scenario;

  constructor(
    limits: Partial<TicketingLimits> = {},
    ledger: Ledger = customers(),
    private readonly Service: typeof Ticketing = Ticketing,
  ) {
    this.ledger = ledger;
    this.ticketing = new Service(ledger, {
      ...ticketingLimits,
      holdsMax: 1_024,
      outageUs: Infinity,
      ...limits,
    });
    const service = ticketingService(this.ticketing);
    this.scenario = new Scenario({ service, contract: ticketingContract, codecs: ticketingCodecs });
  }

  /** Activates a version, which applies from here on. */
  activate(version: number): this {
    this.scenario.activate(version);
    return this;
  }

  /** Goes on with a service that has loaded the snapshot of this one. */
  restart(version: number): void {
    const fresh = new this.Service(this.ledger, this.ticketing.office.limits);
    this.ticketing = loadState(fresh, recordState(this.ticketing, version), version);
    this.scenario.replace(ticketingService(this.ticketing));
  }

  /** Applies a command or answers a query, given by name or as bytes. Due timers fire first. */
  send(request: string | Uint8Array, value: object = {}, caller: Caller = operator): Message[] {
    const { scenario } = this;
    this.advanceTo(this.now);
    scenario.as(caller.principalId, caller.roles);
    let [name, fields] = [request, value];
    if (typeof name !== "string") {
      const view = new DataView(name.buffer, name.byteOffset, name.length);
      const known = ticketingProtocol.at(view, 0)!;
      [name, fields] = [known.name, known.decode(view, 0)];
    }
    const isQuery = ticketingProtocol.named(name)!.kind === "query";
    if (isQuery) return messagesOf(scenario.ask(name, fields));
    const outcome = scenario.when(name, { ...emptyLists(name), ...fields });
    this.check();
    return messagesOf(outcome);
  }

  /** Advances the clock of the box office. */
  advanceTo(now: number): Message[] {
    this.now = now;
    const events = messagesOf(this.scenario.at(now));
    if (events.length > 0) this.check(); // Every end of a hold is published.
    return events;
  }

  private check(): void {
    const wrong = [...this.ticketing.violations(), ...this.ledger.violations(), ...this.orphans()];
    if (wrong.length > 0) throw new Error(wrong.join("; "));
  }

  /** Lists pending holds without a timer at their deadline, and timers without a pending hold. */
  private orphans(): string[] {
    const { holds } = this.ticketing.office;
    const timers = this.scenario.pending.filter(([, kind]) => kind === decoders.HoldEnds.templateId);
    const wrong = timers.filter(([deadline, , key]) => {
      const hold = holds.get(key);
      return !hold?.isPending || hold.deadline !== deadline;
    });
    if (timers.length !== holds.pendingCount) return ["a hold without a timer"];
    return wrong.map(([, , key]) => `the timer of hold ${key} is wrong`);
  }
}

/** Fields that a client may leave out, as in JSON. */
function emptyLists(command: string): Record<string, unknown> {
  const fields = Object.entries(ticketingContract.commands[command].fields);
  const lists = fields.filter(([, { kind, since }]) => since === undefined && /group|utf8/.test(kind));
  return Object.fromEntries(lists.map(([name, { kind }]) => [name, kind === "group" ? [] : ""]));
}

function customers(): Ledger {
  const ledger = new Ledger();
  const assetId = ledger.createAsset({ code: "USD", decimals: 2 });
  for (let principalId = 1; principalId <= 3; principalId++) {
    const accountId = ledger.openAccount(principalId);
    if (accountId !== payee) ledger.transfer(EXTERNAL_ACCOUNT, accountId, assetId, customerMoney);
  }
  return ledger;
}

function messagesOf({ reply, events }: Outcome): Message[] {
  const all = reply === undefined ? events : [reply, ...events];
  return all.map(({ template, rejection, ...fields }) => {
    if (typeof rejection !== "string") return { ...fields, message: template };
    return "value" in fields ? { message: rejection, value: fields.value } : { message: rejection };
  });
}
