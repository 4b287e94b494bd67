import { AccessClient, Roles } from "@lockstep/domain/access/access-messages";
import { AccountsClient } from "@lockstep/domain/accounts/accounts-messages";
import type { ClientChannel } from "@lockstep/domain/contract/service";
import type { Demo } from "../../application.ts";
import { accepted } from "../../cluster-channel.ts";
import { DEVELOPER_PRINCIPAL_ID } from "../../node/developer.ts";

/** Principal of the business that runs the demo. */
export const HOUSE_PRINCIPAL_ID = 2;
/** Principal that owns the accounts of the demo's bots. */
export const BOTS_PRINCIPAL_ID = 100;
const DEVELOPER_NAME = "Developer";

/** A feature's part of the demo data, which needs the features `accounts` and `access`. */
export interface FeatureDemo {
  /** Sends its commands, always in the same order; see `Demo.fill`. */
  fill(data: DemoData): Promise<void>;
  /** True when the last item that `fill` creates exists. Absent for a part that the demo of an earlier release lacks. */
  isComplete?(channel: ClientChannel): Promise<boolean>;
  /** Bots that keep its data moving. */
  readonly bots?: {
    /** Name of their principal, if this is the first feature with bots. */
    readonly name: string;
    /** URL of their compiled module; see `Demo.program`. */
    readonly program: string;
  };
}

/** The demo's sample data that features share. They are ordinary commands in the log, so a replay has them, too. */
export class DemoData {
  readonly accounts: AccountsClient;
  #developerAccount: Promise<number> | undefined;
  #revenueAccount: Promise<number> | undefined;

  /**
   * @param nowUs wall clock, microseconds since 1970
   * @param usd id of the asset USD
   */
  constructor(
    readonly channel: ClientChannel,
    readonly nowUs: number,
    readonly usd: number,
  ) {
    this.accounts = new AccountsClient(channel);
  }

  /** Returns the developer's account with a million dollars; the first call opens it. */
  developerAccount(): Promise<number> {
    return (this.#developerAccount ??= this.openAccount(DEVELOPER_PRINCIPAL_ID, [[this.usd, 1_000_000_00]]));
  }

  /** Returns the account that collects fees and takings; the first call opens it. */
  revenueAccount(): Promise<number> {
    return (this.#revenueAccount ??= this.openAccount(HOUSE_PRINCIPAL_ID));
  }

  async openAccount(ownerPrincipalId: number, deposits: Deposits = []): Promise<number> {
    const { accountId } = accepted(await this.accounts.openAccount({ ownerPrincipalId }));
    await this.deposit(accountId, deposits);
    return accountId;
  }

  async deposit(accountId: number, deposits: Deposits): Promise<void> {
    for (const [assetId, amount] of deposits) {
      accepted(await this.accounts.deposit({ accountId, assetId, amount }));
    }
  }
}

type Deposits = readonly (readonly [assetId: number, amount: number])[];

/** Joins the parts of an application's features, in their order. */
export function demoOf(parts: readonly FeatureDemo[]): Demo {
  const last = parts.findLast((part) => part.isComplete !== undefined);
  const bots = parts.flatMap((part) => part.bots ?? []);
  return {
    isThere: async (channel) => (await last?.isComplete?.(channel)) === true || (await hasOtherUses(channel)),
    async fill(channel, nowUs) {
      if (!(await createPrincipals(channel, bots[0]?.name))) {
        console.warn(
          "The demo data is incomplete, because an earlier start was interrupted. For a complete demo, start with another --data.",
        );
        return;
      }
      const usd = accepted(await new AccountsClient(channel).createAsset({ code: "USD", decimals: 2 }));
      const data = new DemoData(channel, nowUs, usd.assetId);
      for (const part of parts) await part.fill(data);
    },
    program: bots.map(({ program }) => program),
  };
}

/** True if the log has assets or principals of its own. */
async function hasOtherUses(channel: ClientChannel): Promise<boolean> {
  const access = new AccessClient(channel);
  const { principals } = accepted(await access.principals({}));
  const { assets } = accepted(await new AccountsClient(channel).assets({}));
  // The demo begins with the developer's principal. It is read last, because another node may begin between two queries.
  const first = await access.principal({ principalId: DEVELOPER_PRINCIPAL_ID });
  if (first.template !== "Rejected") return first.name !== DEVELOPER_NAME;
  return principals.length + assets.length > 0;
}

/** @returns false if the cluster no longer remembers these commands of an earlier start, so the demo cannot continue */
async function createPrincipals(channel: ClientChannel, botsName: string | undefined): Promise<boolean> {
  const everything = Roles.Trader | Roles.MarketMaker | Roles.Operator | Roles.Viewer;
  const people = [
    { principalId: DEVELOPER_PRINCIPAL_ID, roles: everything, name: DEVELOPER_NAME },
    { principalId: HOUSE_PRINCIPAL_ID, roles: Roles.MarketMaker, name: "House" },
    ...(botsName === undefined
      ? []
      : [{ principalId: BOTS_PRINCIPAL_ID, roles: Roles.MarketMaker, name: botsName }]),
  ];
  const access = new AccessClient(channel);
  for (const person of people) {
    if ((await access.createPrincipal({ ...person, subject: "" })).template === "Rejected") return false;
  }
  return true;
}
