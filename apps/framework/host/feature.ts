import type { HistorySource } from "@lockstep/cluster/backup/backup-source";
import type { RequiredBatch } from "@lockstep/cluster/node/node-state";
import type { Logger } from "@lockstep/cluster/node/ports";
import type { RunningNode } from "@lockstep/cluster/node/start-node";
import type { SharedLog } from "@lockstep/cluster/shared-log/shared-log";
import type { Entity } from "@lockstep/cluster/time-travel/entity";
import type { Subject } from "@lockstep/cluster/time-travel/subject";
import { Ledger } from "@lockstep/domain/accounts/ledger";
import { PrincipalRoles } from "@lockstep/domain/contract/principal-roles";
import { type StatementLines, statementOf } from "@lockstep/domain/accounts/statement/statement";
import type { ClusterPort } from "@lockstep/domain/contract/cluster-port";
import type { Service } from "@lockstep/domain/contract/context";
import type { Additions } from "@lockstep/domain/contract/services/extensions/extended-contract";
import type { Extensible } from "@lockstep/domain/contract/services/extensions/extension-declaration";
import type { AnyRequests } from "@lockstep/domain/contract/services/extensions/product-requests";
import { Extensions } from "@lockstep/domain/contract/services/extensions/extensions";
import type { Projection } from "@lockstep/domain/contract/projection";
import type { MessageTypes, Protocol } from "@lockstep/domain/contract/protocol";
import type { Roles } from "@lockstep/domain/contract/roles";
import type { FeedLoader } from "@lockstep/gateway/feed/feed";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { sharedPlugin } from "@lockstep/gateway/shared-plugin";
import type { FastifyInstance } from "fastify";
import type { Command } from "commander";
import type { Application, FirstStepsAt, StateQuery } from "./application.ts";
import { demoOf, type FeatureDemo } from "./features/demo/demo-data.ts";
import { joinedRoles, withRoleNames } from "./node/application-roles.ts";
import { checkSchemaIds, extendedProtocol } from "./node/extended-protocols.ts";
import type { EffectsLoader } from "./features/effects/effect-functions.ts";
import type { Mailer } from "./features/sign-in/email-routes.ts";
import type { FeatureMessages } from "./feature-messages.ts";
import { webUi } from "./node/web-ui.ts";
import type { Unit, WordingUnit } from "./node/forms/units.ts";
import type { NodeOption } from "./node/options/node-option.ts";
import type { LocalClusterOptions, NodeOptions } from "./node/options/options.ts";

/**
 * Everything that a business or an adapter adds to an application, as one value. Routes and commands are loaded when
 * they are needed: the CLI and the threads for history and snapshots import the application, too.
 */
export interface Feature<
  Hooks = unknown,
  Types extends MessageTypes = MessageTypes,
  Api extends AnyRequests = AnyRequests,
> {
  readonly name: string;
  /** Names of the features that the application must list before this one. */
  readonly needs?: readonly string[];
  /** Roles that its requests name, from `defineRoles`. */
  readonly roles?: Roles;
  /** Creates new, empty services. */
  readonly services?: (shared: SharedState) => readonly Service[];
  /** Contracts of the services, with their codecs. */
  readonly protocols?: readonly Protocol[];
  /** Carries the message types of its services and projections, for `testKit`; `never` for none. No value has it. */
  readonly messageTypes?: Types;
  /** Hooks that extensions of it may have, and requests that they may use. */
  readonly extensible?: Extensible<Hooks, Api>;
  /** Set by `defineExtension`: the additions to the product's contracts, and the file with the extension's numbers. */
  readonly extends?: Additions;
  readonly numbers?: Application["numbers"];
  /** Set by `defineExtension`: where its requests go with partitions. */
  readonly partitions?: PartitionRouting;
  /** True if it cannot work across partitions, which then run without it. */
  readonly needsOneLog?: boolean;
  /** Lists the projections that its events go into. All features share the `statement` of accounts. */
  readonly projections?: (shared: { readonly statement: Projection }) => readonly Projection[];
  /** Writes the lines of that statement for its own events. */
  readonly statementLines?: StatementLines;
  /** Options of the nodes. Plugins find their values in `app.nodeOptions`. */
  readonly options?: readonly NodeOption[];
  /** Called in each node before it opens its log. Returns the hooks by which the feature starts and stops with it. */
  readonly start?: (setup: NodeSetup) => Promise<NodeHooks>;
  /** Called once when all nodes are up, if this command has started the whole cluster. */
  readonly onLocalCluster?: (options: NodeOptions | LocalClusterOptions) => void;
  /** Loads the functions of its effects, from `defineEffects`. */
  readonly effects?: EffectsLoader;
  /** Loads its routes and hooks for every node's gateway. */
  readonly plugins?: () => Promise<readonly GatewayPlugin[]>;
  /** Loads the public site that `--site` puts at `/`; the web UI then moves to `/staff`. */
  readonly site?: (directory: string) => Promise<GatewayPlugin>;
  /** Reads the name by which people know that site, for sign-in emails and passkeys. */
  readonly siteName?: (directory: string) => Promise<string>;
  /** Asks the cluster for the present name, if staff can change it. */
  readonly currentSiteName?: (app: FastifyInstance, directory: string) => Promise<string>;
  /** Name of the folder in `apps` whose `page/screens.ts` has a product's prebuilt screens. Applications add theirs with `ui`. */
  readonly screens?: string;
  /** Commands in the CLI. */
  readonly commands?: CommandGroup;
  /** Kinds of things whose names and decimals its requests may have. */
  readonly units?: readonly (Unit | WordingUnit)[];
  /** Loads its channels of the WebSocket feed. */
  readonly feed?: FeedLoader;
  /** Names of the feed's channels that it opens to clients without a key, such as `book`. */
  readonly publicChannels?: readonly string[];
  /** Makes the mailer that sends people their codes to sign in; without it, they sign in by other ways. */
  readonly mailer?: (options: NodeOptions, siteName?: string) => Promise<Mailer>;
  /** Adds to the demo data. */
  readonly demo?: FeatureDemo;
  /** First steps to try. The terminal shows those of the first feature that has some, or of the one with the site. */
  readonly firstSteps?: (at: FirstStepsAt) => readonly string[];
  /** Describes its state in readable lines, for `lockstep replay`. */
  readonly report?: (ask: StateQuery) => readonly string[];
  /** Subjects that `lockstep history` searches for. */
  readonly subjects?: readonly Subject[];
  /** Explains an entity with a cryptic key. */
  readonly labelOf?: (entity: Entity) => string | undefined;
}

/**
 * Rules for the requests of an extension that name no market, show or order: the `first` partition; `all`, with the first
 * one's reply; or all, with the `sum` of their replies. `"first"` alone is for all requests and channels.
 */
export type PartitionRouting<Request extends string = string> =
  | "first"
  | { readonly [Name in Request]?: "first" | "all" | "sum" };

/** What is known of a node before it runs. */
export interface NodeSetup {
  readonly application: Application;
  readonly options: NodeOptions;
  /** The node's own folder in the data directory. */
  readonly directory: string;
  readonly logger: Logger;
}

/** A feature's part in one node, in the order of the node's life. */
export interface NodeHooks {
  /** Takes the place of the log on the nodes' disks. */
  readonly sharedLog?: SharedLog | undefined;
  /** A batch that is known to be committed. A leader that lacks it takes no commands. */
  readonly requiredBatch?: RequiredBatch | undefined;
  /** Fills a directory like a node's, with a copy of the history, its snapshot and the log since. @returns false without any */
  fetchHistory?(directory: string): Promise<boolean>;
  /** The node runs. A single node opens its HTTP port only when the returned promise has resolved. */
  onStarted?(node: RunningNode, port: ClusterPort, history?: HistorySource): Promise<void> | void;
  /** Adds routes, and decorations for the application's plugins. */
  addRoutes?(app: FastifyInstance, node: RunningNode): PromiseLike<unknown>;
  /** Take the place of the application's plugins. */
  readonly plugins?: readonly GatewayPlugin[];
  /** The HTTP port is open, and every `onStarted` has settled. */
  onReady?(node: RunningNode): void;
  /** Returns what a person should do first at a node without a development key, for the terminal. @param url of its gateway */
  firstStep?(url: string): Promise<string | undefined>;
  /** The node begins to stop, and still serves clients. */
  onStopping?(): void;
  /** The gateway is closed. The node waits two seconds at most. */
  stop?(): Promise<unknown> | undefined;
  /** The node has stopped. */
  close?(): Promise<void> | undefined;
}

/** State that the services of all features share. */
export interface SharedState {
  /** One ledger, so that a single command moves both goods and money. */
  readonly ledger: Ledger;
  /** Hooks and custom fields of the application's extensions. */
  readonly extensions: Extensions;
  readonly principals: PrincipalRoles;
  /** True if services should execute their most frequent commands in WebAssembly. */
  readonly isCompiled: boolean;
}

/** Commands under one heading of `lockstep --help`. */
export interface CommandGroup {
  readonly heading: string;
  readonly modules: readonly CommandModule[];
}

/** A module with commands, which the CLI loads only if one of them is called. */
export interface CommandModule {
  readonly names: readonly string[];
  /** The module's `cluster` is the CLI's `NamedCluster`. */
  readonly load: () => Promise<{ addCommands(program: Command, cluster: never): void }>;
}

export function defineFeature<Hooks = unknown>(
  feature: Feature<Hooks> & { readonly protocols?: never; readonly projections?: never },
): Feature<Hooks, never>;
export function defineFeature<
  Hooks = unknown,
  Types extends MessageTypes = MessageTypes,
  Api extends AnyRequests = AnyRequests,
>(feature: Feature<Hooks, Types, Api>): Feature<Hooks, Types, Api>;
export function defineFeature(feature: Feature): Feature {
  return feature;
}

export interface ApplicationDefinition<Features extends readonly Feature[] = readonly Feature[]> extends Pick<
  Application,
  "name" | "description" | "module" | "version" | "dataDirectory" | "startCommand" | "roles"
> {
  /** The order is part of the stored data: services and projections follow it. Add new features at the end. */
  readonly features: Features;
  /** Files that add screens and panels with `lockstep/ui`, relative to the module: `"./loyalty-ui.tsx"`. */
  readonly ui?: readonly string[];
}

/**
 * Defines an application as a list of features.
 *
 *     export const application = defineApplication({
 *       name: "trading",
 *       description: "An exchange.",
 *       module: import.meta.url,
 *       features: [accounts, email, trading, access],
 *     });
 *
 * @throws RangeError if a feature is listed twice, or before one that it needs
 */
export function defineApplication<const Features extends readonly Feature[]>(
  definition: ApplicationDefinition<Features>,
): Application<FeatureMessages<Features[number]>>;
export function defineApplication(definition: ApplicationDefinition): Application {
  const { features } = definition;
  checkOrder(definition);
  checkSchemaIds(features);
  const all = <Name extends keyof Feature>(name: Name): NonNullable<Feature[Name]>[] =>
    features.flatMap((feature) => (feature[name] === undefined ? [] : [feature[name]]));

  const extended = (protocol: Protocol): Protocol => extendedProtocol(protocol, features);
  const statement = statementOf(all("statementLines"));
  const projections = [...new Set(all("projections").flatMap((list) => list({ statement })))].map(
    (projection) => {
      const protocol = extended(projection.protocol);
      return protocol === projection.protocol ? projection : { ...projection, protocol };
    },
  );
  const roles = joinedRoles([...features, definition]);
  const routes = all("plugins").map(loaded);
  const hasScreens = all("screens").length + (definition.ui?.length ?? 0) > 0;
  const withSite = features.find(({ site }) => site !== undefined);
  const mailer = all("mailer").at(0);
  const firstSteps = all("firstSteps").at(0);
  return {
    ...definition,
    services(isCompiled = false) {
      const shared = {
        ledger: new Ledger(),
        extensions: new Extensions(),
        principals: new PrincipalRoles(),
        isCompiled,
      };
      return all("services").flatMap((create) => create(shared));
    },
    roles,
    protocols: withRoleNames(all("protocols").flat().map(extended), roles),
    options: all("options").flat(),
    commands: all("commands"),
    effects: all("effects"),
    units: all("units").flat(),
    subjects: all("subjects").flat(),
    labelOf: (entity) =>
      all("labelOf")
        .map((labelOf) => labelOf(entity))
        .find((label) => label !== undefined),
    plugins: [...routes, ...(hasScreens ? webUi(definition) : [])],
    ...(withSite && {
      site: (directory) => [
        ...routes,
        ...webUi(definition, { path: "/staff", firstFeature: withSite.screens }),
        loaded(async () => [await withSite.site!(directory)]),
      ],
    }),
    ...(projections.length > 0 && { projections }),
    ...(mailer !== undefined && { mailer }),
    ...(all("demo").length > 0 && { demo: demoOf(all("demo")) }),
    ...(all("report").length > 0 && { report: (ask) => all("report").flatMap((report) => report(ask)) }),
    ...(firstSteps !== undefined && {
      firstSteps: (at) => ((at.site === undefined ? undefined : withSite?.firstSteps) ?? firstSteps)(at),
    }),
  };
}

/** Registers plugins as if they were listed themselves, so that later ones see what shared plugins add. */
function loaded(load: () => Promise<readonly GatewayPlugin[]>): GatewayPlugin {
  return sharedPlugin(async (app) => {
    for (const plugin of await load()) await app.register(plugin);
  }) as GatewayPlugin;
}

function checkOrder({ name: application, features }: ApplicationDefinition): void {
  const before = new Set<string>();
  for (const { name, needs = [] } of features) {
    const missing = needs.find((needed) => !before.has(needed));
    if (missing !== undefined) {
      throw new RangeError(`${application}: list the feature ${missing} before ${name}`);
    }
    if (before.has(name)) throw new RangeError(`${application} lists the feature ${name} twice`);
    before.add(name);
  }
}
