import { createAccounts } from "@lockstep/domain/accounts/accounts-service";
import { PrincipalRoles } from "@lockstep/domain/contract/principal-roles";
import { Ledger } from "@lockstep/domain/accounts/ledger";
import type { Service } from "@lockstep/domain/contract/context";
import { Extensions } from "@lockstep/domain/contract/services/extensions/extensions";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { type TicketingReply, ticketingService } from "@lockstep/domain/ticketing/ticketing-messages";
import { Ticketing } from "@lockstep/domain/ticketing/ticketing-service";
import type { Random } from "@lockstep/test-kit/drawing/random";
import type { WorkloadCommand } from "@lockstep/test-kit/simulator/workloads/workload";
import { by, byOperator } from "../requests.ts";
import { randomAnswers, randomExtension } from "./random-extension.ts";
import { limits, TicketingWorkload } from "./ticketing-workload.ts";
import {
  FIRST_ACCOUNT,
  HOUSE_ACCOUNT,
  LAST_ACCOUNT,
} from "@lockstep/test-kit/simulator/workloads/accounts-setup";
import { type EventCommand, EventCommands } from "./event-commands.ts";

/** The theatre with a conference and two random extensions, in its latest version. The second one has every hook. */
export class ExtendedTicketingWorkload extends TicketingWorkload {
  override readonly builds: number = ticketingContract.version;
  readonly firstBuild: number = ticketingContract.version;
  private readonly features = [randomExtension("one", 1), randomExtension("two", 2)];

  private readonly events = new EventCommands();

  constructor() {
    const terms = {
      assetId: 1,
      payeeAccountId: HOUSE_ACCOUNT,
      onSaleAt: 0,
      holdDurationUs: 3_000_000,
      extensionUs: 0,
    };
    super(EventCommands.setup(terms).map(encoded));
  }

  override makeServices(): Service[] {
    const shared = {
      ledger: new Ledger(),
      extensions: new Extensions(),
      principals: new PrincipalRoles(),
    };
    const office = new Ticketing(shared.ledger, limits, shared.extensions);
    const added = this.features.flatMap((feature) => feature.services!(shared));
    // The simulator counts one version for all services and adds none, so the extensions run from the beginning.
    for (const service of added) {
      service.optional!.switchTo(1);
      Object.assign(service, { optional: undefined });
    }
    return [createAccounts(shared.ledger), ticketingService(office), ...added];
  }

  protected override note(answer: TicketingReply): void {
    this.events.note(answer);
    super.note(answer);
  }

  override draw(random: Random): WorkloadCommand {
    if (random.chance(0.35)) {
      const drawAccount = (): number => random.between(FIRST_ACCOUNT, LAST_ACCOUNT);
      return encoded(this.events.draw(random, drawAccount(), drawAccount()));
    }
    if (this.holds.length === 0 || random.chance(0.9)) return super.draw(random);
    const { accountId, holdId } = random.pick(this.holds);
    return by(accountId, "SetCustomFields", { holdId, customFields: randomAnswers("two", random) });
  }
}

function encoded([name, fields, accountId]: EventCommand): WorkloadCommand {
  return accountId === undefined
    ? byOperator(name as never, fields as never)
    : by(accountId, name as never, fields as never);
}
