import { Ledger } from "@lockstep/domain/accounts/ledger";
import { statementOf } from "@lockstep/domain/accounts/statement/statement";
import { PrincipalRoles } from "@lockstep/domain/contract/principal-roles";
import type { MessageTypes, Protocol } from "@lockstep/domain/contract/protocol";
import { Extensions } from "@lockstep/domain/contract/services/extensions/extensions";
import type { AnyRequests } from "@lockstep/domain/contract/services/extensions/product-requests";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { sharedPlugin } from "@lockstep/gateway/shared-plugin";
import type { Application, Feature } from "./application.ts";
import type { FeatureMessages } from "./feature-messages.ts";
import { joinedRoles, withRoleNames } from "./node/application-roles.ts";
import { checkSchemaIds, extendedProtocol } from "./node/extended-protocols.ts";
import { withForks } from "./node/fork-feature.ts";
import { demoOf } from "./node/joined-demo.ts";
import { webUi } from "./node/web-ui.ts";

export type {
  CommandGroup,
  CommandModule,
  Feature,
  NodeHooks,
  NodeSetup,
  PartitionRouting,
  SharedState,
} from "./application.ts";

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
  | "name"
  | "description"
  | "brand"
  | "module"
  | "version"
  | "dataDirectory"
  | "startCommand"
  | "roles"
  | "apiGroups"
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
export function defineApplication(listed: ApplicationDefinition): Application {
  const definition = { ...listed, features: withForks(listed.features) };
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
    services() {
      const shared = {
        ledger: new Ledger(),
        extensions: new Extensions(),
        principals: new PrincipalRoles(),
      };
      return all("services").flatMap((create) => create(shared));
    },
    roles,
    protocols: withRoleNames(all("protocols").flat().map(extended), roles),
    options: all("options").flat(),
    commands: all("commands"),
    apiGroups: [...all("apiGroups").flat(), ...(definition.apiGroups ?? [])],
    effects: all("effects"),
    units: all("units").flat(),
    reports: all("reports"),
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
    projections,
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
