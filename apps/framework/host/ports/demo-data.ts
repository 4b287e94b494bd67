import { AccountsClient } from "@lockstep/domain/accounts/accounts-messages";
import type { ClientChannel } from "@lockstep/domain/contract/service";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { accepted } from "../cluster-channel.ts";
import { DEVELOPER_PRINCIPAL_ID } from "../node/developer.ts";
import type { NodeOptions } from "../node/options/options.ts";

/** Principal of the business that runs the demo. */
export const HOUSE_PRINCIPAL_ID = 2;
/** Principal that owns the accounts of the demo's bots. */
export const BOTS_PRINCIPAL_ID = 100;

/** Demo data, sent as ordinary commands to a new log by the leader. */
export interface Demo {
  /** True when the last item that `fill` creates exists, or the log has other uses. Another node may be filling it. */
  isThere(channel: ClientChannel): Promise<boolean>;
  /**
   * Sends the demo's commands. After an interruption it is called again; commands in the same order as before are
   * answered, and not applied twice.
   * @param nowUs wall clock, microseconds since 1970
   */
  fill(channel: ClientChannel, nowUs: number): Promise<void>;
  /**
   * URLs of compiled modules that keep the demo moving. `npm start` runs them in threads beside the nodes, with their
   * addresses in `LOCKSTEP_URL`, the development key in `LOCKSTEP_KEY`, and their options as `workerData`.
   */
  readonly program?: string | readonly string[];
}

/** A feature's part of the demo data, which needs the features `accounts` and `access`. */
export interface FeatureDemo {
  /** Sends its commands, always in the same order; see `Demo.fill`. */
  fill(data: DemoData): Promise<void>;
  /** True when the last item that `fill` creates exists. Absent for a part that the demo of an earlier release lacks. */
  isComplete?(channel: ClientChannel): Promise<boolean>;
  /** Public site beside the web UI, if `hasDemoSite`. The terminal prints its path. Its routes are the last to be added. */
  readonly site?: { readonly path: string; plugin(): Promise<GatewayPlugin> };
  /** Bots that keep its data moving. */
  readonly bots?: {
    /** Name of their principal, if this is the first feature with bots. */
    readonly name: string;
    /** URL of their compiled module; see `Demo.program`. */
    readonly program: string;
  };
}

/** Says whether this node may simulate banks and payments: its log began as a demo, and no option has turned that off. */
export interface Simulators {
  /** False, too, until the node has learnt how its log began. */
  readonly mayRun: boolean;
  /** Asks the log if that is necessary. @throws ClusterRequestError */
  confirm(): Promise<boolean>;
}

type SiteOptions = Partial<Pick<NodeOptions, "demo" | "production" | "site">>;

/** True if nodes with these options serve the demo's public site: they run the demo, and have no site of their own. */
export function hasDemoSite(options: SiteOptions): boolean {
  return options.demo === true && options.production !== true && options.site === undefined;
}

/** Finds the demo's public site, if nodes with these options serve one. */
export function demoSiteOf(
  { features = [] }: { readonly features?: readonly { readonly demo?: FeatureDemo }[] },
  options: SiteOptions,
): FeatureDemo["site"] {
  return hasDemoSite(options) ? features.find(({ demo }) => demo?.site !== undefined)?.demo?.site : undefined;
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
