import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { accountsCodecs } from "@lockstep/domain/accounts/accounts-messages";
import { createAccounts } from "@lockstep/domain/accounts/accounts-service";
import { Ledger } from "@lockstep/domain/accounts/ledger";
import { protocol } from "@lockstep/domain/contract/protocol";
import { Scenario } from "../../../domain/contract/test/scenario.ts";
import { loadState, recordState } from "../../../domain/contract/test/state-record.ts";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { ticketingLimits } from "@lockstep/domain/ticketing/ticketing-limits";
import { ticketingCodecs, ticketingService } from "@lockstep/domain/ticketing/ticketing-messages";
import { Ticketing } from "@lockstep/domain/ticketing/ticketing-service";
import { expect, test } from "vitest";
import { Random } from "@lockstep/test-kit/drawing/random";
import { TicketingWorkload } from "../testing/workloads/ticketing-workload.ts";
import type { WorkloadCommand } from "@lockstep/test-kit/simulator/workloads/workload";

const protocols = [protocol(accountsContract, accountsCodecs), protocol(ticketingContract, ticketingCodecs)];
const limits = { ...ticketingLimits, holdsMax: 1_024 };
const commands = 1_000;
const restartEvery = 15;
const secondVersionFrom = 200;

/** Accounts and a ticket office that can be restarted from its snapshot. */
class Office {
  readonly ledger = new Ledger();
  ticketing = new Ticketing(this.ledger, limits);
  readonly scenario = new Scenario(
    { service: createAccounts(this.ledger), contract: accountsContract, codecs: accountsCodecs },
    { service: ticketingService(this.ticketing), contract: ticketingContract, codecs: ticketingCodecs },
  );

  send({ caller, message }: WorkloadCommand): { readonly asked: string; readonly answers: unknown } {
    const view = new DataView(message.buffer, message.byteOffset, message.byteLength);
    const known = protocols
      .find(({ contract }) => contract.schemaId === view.getUint16(4, true))!
      .at(view, 0)!;
    const fields = known.decode(view, 0) as object;
    const { reply, events } = this.scenario.as(caller.principalId, caller.roles).when(known.name, fields);
    return { asked: `${known.name} ${JSON.stringify(fields)}`, answers: [reply, events] };
  }

  restart(version: number): void {
    const state = recordState(this.ticketing, version);
    this.ticketing = loadState(new Ticketing(this.ledger, limits), state, version);
    this.scenario.replace(ticketingService(this.ticketing));
  }
}

test("an office that is started anew from its snapshot answers as one that went on", () => {
  const workload = new TicketingWorkload();
  const random = new Random(7);
  const [steady, restarted] = [new Office(), new Office()];
  const answered = new Set<string>();
  steady.scenario.inspect = ({ name }, bytes) => {
    const command = { caller: { principalId: 0, roles: 0 }, message: bytes };
    if (name in ticketingContract.replies) workload.onReply(command, bytes);
  };
  for (const command of workload.setup) for (const office of [steady, restarted]) office.send(command);
  let version = 1;
  for (let nth = 0; nth < commands; nth++) {
    if (nth === secondVersionFrom) version = 2;
    for (const office of [steady, restarted]) office.scenario.activate(version);
    const now = steady.scenario.now + random.below(100_000);
    const passed = [steady, restarted].map(({ scenario }) => scenario.at(now).events);
    expect(passed[1]).toEqual(passed[0]);
    if (nth % restartEvery === 0) restarted.restart(version);
    const command = workload.draw(random);
    const { asked, answers } = steady.send(command);
    expect(restarted.send(command)).toEqual({ asked, answers });
    answered.add((answers as { template: string }[])[0]!.template);
  }
  expect([...steady.ticketing.violations(), ...steady.ledger.violations()]).toEqual([]);
  expect(answered.size).toBeGreaterThan(15);
});
