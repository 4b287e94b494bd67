import type { Contract, FieldDefinition } from "@lockstep/domain/contract/contract";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import { MOMENT } from "@lockstep/domain/contract/values/moment";
import { currencyOf } from "@lockstep/domain/contract/values/money";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import type { FieldForms } from "@lockstep/gateway/http/field-forms";
import { pagePlugin } from "./page-plugin.ts";
import { UNLISTED_ROUTE } from "./unlisted-route.ts";

/**
 * Page for any application, generated from its contracts: forms for commands and queries, and its events as they
 * arrive.
 */
export function contractPage(application: ShownApplication): GatewayPlugin {
  const words = application.name.replaceAll("-", " ");
  return async (app) => {
    await app.register(contractRoute(application));
    const title = app.brand?.name ?? words.charAt(0).toUpperCase() + words.slice(1);
    await app.register(pagePlugin("contract", { title }));
  };
}

/** Describes only these contracts, for the generated forms among an application's other screens. */
export function extensionsRoute(contracts: readonly Contract[]): GatewayPlugin {
  return contractRoute({ name: "extensions", contracts }, (service) =>
    contracts.some(({ name }) => name === service),
  );
}

/** An application, as far as its page shows it. */
interface ShownApplication {
  readonly name: string;
  /** Contracts in the order of the page: the application's own first, then those of the package. */
  readonly contracts: readonly Contract[];
}

type Definitions = Readonly<Record<string, FieldDefinition>>;
type Schema = Readonly<Record<string, unknown>>;

/**
 * `GET /v1/contract`: lists the commands, queries and channels of the application, with the JSON Schema of their
 * fields as people write them: an amount with a point has the place of its minor units. The queries that only guard
 * a channel are left out.
 */
function contractRoute(
  { contracts }: ShownApplication,
  isShown: (service: string) => boolean = () => true,
): GatewayPlugin {
  return async (app) => {
    const { catalog } = app.cluster;
    const forms = app.fieldForms;
    // The history's own queries come after those of the services.
    const places = new Map(contracts.map(({ name }, place) => [name, place]));
    const placeOf = (service: string): number => places.get(service) ?? contracts.length;
    const contract = {
      services: catalog.services
        .filter(({ name }) => isShown(name))
        .toSorted((one, other) => placeOf(one.name) - placeOf(other.name)),
      requests: catalog.requests
        .filter(({ service, name }) => isShown(service) && !name.startsWith("may-read-"))
        .toSorted((one, other) => placeOf(one.service) - placeOf(other.service))
        .map(({ kind, service, name, doc, schema, fields }) => ({
          kind,
          service,
          name,
          doc,
          schema: forms === undefined ? schema : readableSchema(schema, fields, forms),
          option: forms?.describe(fields, "request").find(({ field }) => field === undefined)?.name,
        })),
      channels: catalog.channelPaths
        .filter((path) => isShown(path.split(".")[0]))
        .map((path) => {
          const { doc, key, isPrivate } = catalog.channel(path)!;
          return { path, doc, key, isPrivate };
        }),
      eventPlaces: Object.fromEntries(
        contracts.flatMap(({ events }) =>
          Object.entries(events).map(([name, { fields }]) => [kebab(name), placesOf(fields)]),
        ),
      ),
    };
    app.get("/v1/contract", UNLISTED_ROUTE, () => Promise.resolve(contract));
  };
}

/** Puts the other form of each field in the field's place; its title is the field's name without a unit. */
function readableSchema(schema: Schema, fields: Definitions, forms: FieldForms): Schema {
  const others = new Map(forms.describe(fields, "reply").map((form) => [form.field, form]));
  const { properties, required } = schema as {
    readonly properties: Readonly<Record<string, Schema>>;
    readonly required: readonly string[];
  };
  const shown = Object.entries(properties).map(([name, property]): readonly [string, Schema] => {
    const field = fields[name]!;
    const other = others.get(name);
    if (field.kind === "group") {
      const items = readableSchema(property["items"] as Schema, field.fields, forms);
      return [name, { ...property, items }];
    }
    if (other === undefined) return [name, property];
    return [other.name, { ...other.schema, title: other.name.startsWith(name) ? name : other.name }];
  });
  return {
    ...schema,
    properties: Object.fromEntries(shown),
    required: required.map((name) => others.get(name)?.name ?? name),
  };
}

/**
 * Returns the number of decimals of each amount in an event, and `date` for a moment; events carry only the contract's
 * numbers.
 */
function placesOf(fields: Definitions): Readonly<Record<string, number | "date">> {
  const places = Object.entries(fields).flatMap(([name, { unit = "" }]): [string, number | "date"][] => {
    const decimals = unit === MOMENT ? "date" : currencyOf(unit)?.decimals;
    return decimals === undefined ? [] : [[name, decimals]];
  });
  return Object.fromEntries(places);
}
