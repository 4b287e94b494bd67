import type { LockstepClient } from "@lockstep/gateway/client";
import type { ComponentType } from "preact";
import { type Signal, signal } from "@preact/signals";
import type { PastView } from "../time-machine/past-view.ts";

export interface Screen {
  /** Name after the `#` of the address, for links. */
  readonly name: string;
  readonly title: string;
  /** Position among the screens of its feature, ascending. The first one places the feature; the cluster has 30. */
  readonly order: number;
  /** Roles that can use the screen; one of them is enough. Absent: it is open to all. */
  readonly roles?: readonly string[];
  /** True if the staff of another feature see it, too. */
  readonly isForStaff?: boolean;
  /** True if it shows how the system works, which customers do not see. */
  readonly isInternal?: boolean;
  /** True if another screen links to it, and the header does not: that has room for about eight. */
  readonly isUnlisted?: boolean;
  /** Roles for which the page opens on this screen, and not on the first one that they can use. */
  readonly homeOf?: readonly string[];
  /** Returns true while its feature cannot be used before something is done here. The feature then opens on it. */
  readonly isNextStep?: () => boolean;
  /** True if the page opens on it after a sign-up. */
  readonly isForNewUsers?: boolean;
  /** Component of a screen in the first bundle; others are loaded when they are opened. */
  readonly component?: ComponentType;
  readonly load?: () => Promise<ComponentType>;
}

/** A feature's part of the web UI. Its `page/screens.ts` passes this to `addFeature`. */
export interface PageFeature {
  /** Name of its folder in `apps`. */
  readonly name: string;
  /** Product in the header's switch that has its screens; features may share one. Absent: they appear with every product. */
  readonly title?: string;
  readonly screens: readonly Screen[];
  /** Starts what runs on every screen, such as subscriptions. Called once, after all features were added. */
  readonly start?: () => void;
  /**
   * Loads data that rarely change, together with assets and accounts.
   *
   * @returns a function that publishes the data; it is called when the assets are known
   */
  readonly loadReferenceData?: (client: LockstepClient) => Promise<() => void>;
  /** Shown below every screen. */
  readonly Footer?: ComponentType;
  /** Controls for the settings menu. */
  readonly Settings?: ComponentType;
  /** Loads the feature's view for the time machine, which the page has if any feature lists `timeMachineScreen`. */
  readonly loadPastView?: () => Promise<PastView>;
  /**
   * Roles of the feature's staff. They see neither the cluster nor other features, unless they are operators.
   */
  readonly staffRoles?: readonly string[];
  /** Users who sign in with only these roles are customers. */
  readonly customerRoles?: readonly string[];
  /** Labels for roles and rights of keys, by their names on the wire, where the shell's screen for keys shows them. */
  readonly accessLabels?: Labels;
  /** Finds the screen on which the user must withdraw from an account, if the feature rejects other withdrawals. */
  readonly findWithdrawalScreen?: (accountId: number) => Promise<Screen | undefined>;
  /** Why an account may not trade and what to do, by the reasons of the blocks of the extension with the feature's name. */
  readonly blockTexts?: Labels;
  /** Type in a statement of that extension's transfers. */
  readonly transferText?: string;
  /** Says whom or what a pending effect is for; undefined for an effect of another feature. */
  readonly describeEffect?: (kind: string, fields: object) => Promise<string | undefined>;
  /** Plural noun for the things that the feature holds money for. */
  readonly holdsMoneyFor?: string;
}

export type Labels = Readonly<Partial<Record<string, string>>>;

export interface Brand {
  readonly name: string;
  /** Address of a picture. */
  readonly logo?: string;
}

/** Shown in the header in place of the application's name: the application's brand, or what a feature sets. */
export const brand: Signal<Brand | undefined> = signal();

const added: PageFeature[] = [];

/** Features of the application, in the order of their first screens. The list is complete before the shell starts. */
export const features: readonly PageFeature[] = added;

export function addFeature(feature: PageFeature): void {
  added.push(feature);
  added.sort((one, other) => (one.screens[0]?.order ?? 0) - (other.screens[0]?.order ?? 0));
}
