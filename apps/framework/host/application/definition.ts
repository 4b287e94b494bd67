// An application lists its features, and a feature starts with its application, so one file declares both.
import type { Logger } from "@lockstep/cluster/node/ports";
import type { LinkTarget } from "@lockstep/cluster/remote-services/courier";
import type { Entity } from "@lockstep/cluster/time-travel/entity";
import type { Subject } from "@lockstep/cluster/time-travel/subject";
import type { Ledger } from "@lockstep/domain/accounts/ledger";
import type { StatementLines } from "@lockstep/domain/accounts/statement/statement";
import type { Service } from "@lockstep/domain/contract/context";
import type { PrincipalRoles } from "@lockstep/domain/contract/principal-roles";
import type { Projection } from "@lockstep/domain/contract/projection";
import type { MessageTypes, Protocol } from "@lockstep/domain/contract/protocol";
import type { Roles } from "@lockstep/domain/contract/roles";
import type { Additions } from "@lockstep/domain/contract/services/extensions/extended-contract";
import type { Extensible } from "@lockstep/domain/contract/services/extensions/extension-declaration";
import type { Extensions } from "@lockstep/domain/contract/services/extensions/extensions";
import type { AnyRequests } from "@lockstep/domain/contract/services/extensions/product-requests";
import type { AnyFork } from "@lockstep/domain/contract/services/forks/fork";
import type { ServedBrand } from "@lockstep/gateway/brand";
import type { ApiGroup } from "@lockstep/gateway/documentation/api-groups";
import type { FeedLoader } from "@lockstep/gateway/feed/feed";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import type { FastifyInstance } from "fastify";
import type { Unit, WordingUnit } from "../node/notation/unit.ts";
import type { LinkOption } from "../node/options/links.ts";
import type { NodeOption } from "../node/options/node-option.ts";
import type { LocalClusterOptions, NodeOptions } from "../node/options/options.ts";
import type { DeclaredService } from "../node/versions/declared-services.ts";
import type { CommandGroup } from "../ports/cli-commands.ts";
import type { Demo, FeatureDemo } from "../ports/demo-data.ts";
import type { EffectsLoader } from "../ports/effect-functions.ts";
import type { TextMailer } from "../ports/mailer.ts";
import type { NodeHooks } from "../ports/node-hooks.ts";
import type { ReportsLoader } from "../ports/reports.ts";

/**
 * An application: everything that a cluster runs, as one value. Its module exports it as `application`; node, gateway and
 * tools need nothing else.
 *
 * An application that names its message types, as `Application<AuctionMessages>` (several: `A | B`), gets them checked in
 * tests.
 */
export interface Application<Types extends MessageTypes = MessageTypes> {
  /** Lower case with hyphens: the name of the application's folder and the value of `lockstep --app`. */
  readonly name: string;
  /** One sentence for `--help`. */
  readonly description: string;
  /** Name, logo and colour that visitors see. Unlike `name`, it is no part of the stored data. */
  readonly brand?: Brand;
  /**
   * `import.meta.url` of the module that exports this value as `application`. The thread that writes snapshots imports
   * it.
   */
  readonly module: string;
  /**
   * Creates new, empty services. State that several services share, such as the ledger, is created here and
   * passed to each.
   */
  services(): Service[];
  /** Contracts of the services, with their codecs. */
  readonly protocols: readonly Protocol<Types>[];
  /** Roles that its requests name, from `defineRoles`. */
  readonly roles?: Roles;
  /**
   * Lowest version of all the application's own services, from before each had its own. Raise the version where the
   * service is declared instead.
   */
  readonly version?: number;
  /** Applications in other clusters whose services this application calls; `--link` gives their addresses. */
  readonly calls?: readonly Application[];
  /** Finds services in other clusters by `--link`, for applications whose names do not suffice. */
  readonly linkTargets?: (links: readonly LinkOption[]) => LinkTarget[];
  /** Projections of the history, whose rows every node keeps beside its log. With `[]` it has only events and rejections. */
  readonly projections?: readonly Projection[];
  /** Loaders of the functions of its services' effects. */
  readonly effects?: readonly EffectsLoader[];
  /** Additional routes of every node's gateway: a page, another API. */
  readonly plugins?: readonly GatewayPlugin[];
  /** Headings and titles of its requests in `/docs`. */
  readonly apiGroups?: readonly ApiGroup[];
  /** Makes the routes that replace `plugins` under `--site`; `defineApplication` takes them from a feature's `site`. */
  readonly site?: (directory: string) => readonly GatewayPlugin[];
  /** The features that `defineApplication` made it from; undefined for a hand-written application. */
  readonly features?: readonly Feature[];
  /** Options of its nodes, beside the host's. */
  readonly options?: readonly NodeOption[];
  /** Commands in the CLI, beside those that every application has. */
  readonly commands?: readonly CommandGroup[];
  /** Kinds of things whose names and decimals requests may have, beside assets. */
  readonly units?: readonly (Unit | WordingUnit)[];
  /** Loaders of its features' reports. */
  readonly reports?: readonly ReportsLoader[];
  /** Makes the mailer for sign-in codes; `defineApplication` takes it from a feature, such as `email`. */
  readonly mailer?: NonNullable<Feature["mailer"]>;
  /** Demo data that fills a new cluster, except in production or with `--no-demo`. */
  readonly demo?: Demo;
  /**
   * First steps to try, one per line, printed when the cluster is up; by default the contract's first command and
   * query.
   */
  readonly firstSteps?: (at: FirstStepsAt) => readonly string[];
  /** Describes a state in readable lines; `lockstep replay` prints them. */
  readonly report?: (ask: StateQuery) => readonly string[];
  /** Subjects to search the history for: `lockstep history --order 17` finds a subject called `order`. */
  readonly subjects?: readonly Subject[];
  /** Text that explains an entity with a cryptic key: for a balance, "account 2, asset 1". */
  readonly labelOf?: (entity: Entity) => string | undefined;
  /** Default directory for the nodes' data; `data/NAME` if undefined. */
  readonly dataDirectory?: string;
  /**
   * Command that starts the application in a clone, printed when a node has to be restarted; `npm run NAME` if
   * undefined.
   */
  readonly startCommand?: string;
  /** File with the numbers of a service that `defineService` made, and the text that the file must have. */
  readonly numbers?: { readonly path: string; readonly text: string; readonly service?: DeclaredService };
}

/** The venue's identity in the web UI, the API reference, emails and passkeys. */
export interface Brand {
  /** Plain text, such as `Acme Markets`. */
  readonly name: string;
  /** An SVG, PNG, JPEG or WebP file, relative to the module's source: `"./logo.svg"`. It is the favicon, too. */
  readonly logo?: string;
  /** Accent colour, such as `#0a7452`. Each theme lightens or darkens it as far as text needs. */
  readonly colour?: string;
}

export interface FirstStepsAt {
  /** `http://host:port` of a gateway. */
  readonly url: string;
  readonly developmentKey: string;
  /** Command that calls the command line tool for this application. */
  readonly tool: string;
  /** Directory of the public site; undefined for none. */
  readonly site: string | undefined;
}

/** Sends a query to a state, by the query's name and with fields in JSON; throws ContractError for a malformed one. */
export type StateQuery = (query: string, fields?: object) => object;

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
  /** What a fork has added to the product's own code. Once it has a version, the application gets its service. */
  readonly fork?: AnyFork;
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
  /** Counts of its events in `/metrics`. */
  readonly counters?: readonly EventCounter[];
  /** Headings and titles of its requests in `/docs`. */
  readonly apiGroups?: readonly ApiGroup[];
  /** Loads the public site that `--site` puts at `/`; the web UI then moves to `/staff`. */
  readonly site?: (directory: string) => Promise<GatewayPlugin>;
  /** Reads the name by which people know that site, for sign-in emails and passkeys; by default the brand's. */
  readonly siteName?: (directory: string, brand?: ServedBrand) => Promise<string>;
  /** Asks the cluster for the present name, if staff can change it. */
  readonly currentSiteName?: (app: FastifyInstance, directory: string) => Promise<string>;
  /** Name of the folder in `apps` whose `page/screens.ts` has a product's prebuilt screens. Applications add theirs with `ui`. */
  readonly screens?: string;
  /** Commands in the CLI. */
  readonly commands?: CommandGroup;
  /** Kinds of things whose names and decimals its requests may have. */
  readonly units?: readonly (Unit | WordingUnit)[];
  /** Loads its views for PostgreSQL, which `lockstep export` also writes as CSV. Its events get their tables without this. */
  readonly reports?: ReportsLoader;
  /** Loads its channels of the WebSocket feed. */
  readonly feed?: FeedLoader;
  /** Names of the feed's channels that it opens to clients without a key, such as `book`. */
  readonly publicChannels?: readonly string[];
  /** Makes the mailer that sends people their codes to sign in; without it, they sign in by other ways. */
  readonly mailer?: (options: NodeOptions, siteName?: string) => Promise<TextMailer>;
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

/** Metric that counts events. Only the leader counts, and a replay does not: add up the nodes. */
export interface EventCounter {
  /** Name of the metric, such as `lockstep_exchange_trades_total`. */
  readonly name: string;
  readonly help: string;
  /** Path of the event, such as `exchange.trade-executed`. */
  readonly event: string;
  /** Field of the event to add up; without it, each event counts once. */
  readonly sum?: string;
}

/** State that the services of all features share. */
export interface SharedState {
  /** One ledger, so that a single command moves both goods and money. */
  readonly ledger: Ledger;
  /** Hooks and custom fields of the application's extensions. */
  readonly extensions: Extensions;
  readonly principals: PrincipalRoles;
}
