import type { FieldDefinition } from "@lockstep/domain/contract/contract";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import type { RequestEntry } from "@lockstep/gateway/catalog";
import type { Caller } from "@lockstep/gateway/cluster-port";
import type {
  Consistency,
  FieldForm,
  FieldForms,
  Fields,
  NamedKey,
  Translation,
} from "@lockstep/gateway/http/field-forms";
import { Problem } from "@lockstep/gateway/problem";
import { andThen, type Awaitable } from "@lockstep/gateway/requests/awaitable";
import type { GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import type { Wording } from "@lockstep/gateway/requests/rejection-texts";
import { assetUnit } from "./asset-unit.ts";
import { NamedThings } from "./named-things.ts";
import { formTreeOf, isEmpty, otherFormsOf } from "./other-forms.ts";
import { type ReplyWriter, replyWriter } from "./reply-writer.ts";
import { DECIMALS_OPTION, RequestReader } from "./request-reader.ts";
import { type OpenUnit, UnitLookup } from "./unit-lookup.ts";
import type { Unit, WordingUnit } from "./units.ts";

/**
 * Makes a gateway's `forms`, which are undefined if no contract has a field with another form.
 *
 * @param ofFeatures units beside assets
 */
export function readableFormsOf(
  ofFeatures: readonly (Unit | WordingUnit)[] = [],
): (cluster: GatewayCluster) => FieldForms | undefined {
  return (cluster) => {
    const { requests } = cluster.catalog;
    const paths = new Set(requests.map(({ service, name }) => `${service}.${name}`));
    const all = [...ofFeatures, assetUnit].filter(
      (unit) => !("listedBy" in unit) || paths.has(unit.listedBy),
    );
    const units = all.filter((unit) => "listedBy" in unit);
    const hasForms = requests.some(({ fields, replies }) =>
      [fields, ...replies.map(({ definition }) => definition.fields)].some(
        (each) => !isEmpty(formTreeOf(each, units)),
      ),
    );
    return hasForms
      ? new ReadableForms(
          cluster,
          units,
          all.flatMap(({ wording }) => wording ?? []),
        )
      : undefined;
  };
}

/** Reader of a request, and the writers of its replies by their names. */
interface Codec {
  readonly reader: RequestReader;
  readonly writers: Map<unknown, ReplyWriter>;
}

/**
 * Accepts and returns dates, decimals and names as people write them, beside the contract's microseconds, integers and
 * ids. Each message's codec follows from the names and units in its contract, and is made at its first use.
 */
class ReadableForms implements FieldForms {
  readonly #units: readonly Unit[];
  readonly #openUnits: readonly OpenUnit[];
  readonly #things: NamedThings;
  readonly #codecs = new Map<RequestEntry, Codec>();
  readonly #changesNames: (command: RequestEntry) => boolean;

  constructor(
    cluster: GatewayCluster,
    units: readonly Unit[],
    readonly wordings: readonly Wording[],
  ) {
    this.#units = units;
    this.#openUnits = units.map((unit) => ({
      name: unit.name,
      idField: `${unit.name}Id`,
      source: unit.open(cluster),
    }));
    this.#things = new NamedThings(
      cluster,
      units.map(({ name }) => name),
    );
    const paths = units.flatMap(({ changedBy = [] }) => changedBy);
    const changing = new Set(
      cluster.catalog.requests.filter(({ service, name }) => paths.includes(`${service}.${name}`)),
    );
    this.#changesNames = (command) => changing.has(command);
  }

  areIn(entry: RequestEntry, fields: Fields): boolean {
    const { reader } = this.#codecOf(entry);
    return reader.hasOtherForms(fields) || reader.hasOption(fields);
  }

  read(entry: RequestEntry, given: Fields, caller: Caller, consistency: Consistency): Awaitable<Translation> {
    const { reader } = this.#codecOf(entry);
    reader.checkMembers(given);
    const lookup = new UnitLookup(this.#openUnits, this.#things, entry.service, caller, consistency);
    const translation = andThen(lookup.ofRequest(given, reader.references), (known) =>
      andThen(reader.read(given, known, lookup), (fields): Translation => {
        // Another command may create the missing order, or give its client id to one in a market with other ticks.
        const isUnsure = lookup.hasMissed || (lookup.isByClientId && reader.hasOtherForms(given));
        return {
          fields,
          answer: (reply, isTable = false) => {
            const name = reply["reply"];
            const written = this.#writerOf(entry, name)(reply, lookup.scopesOfReply(reply, known), isTable);
            return name === undefined ? written : { reply: name, ...written };
          },
          dependsOn: isUnsure ? (command) => command !== entry : this.#changesNames,
        };
      }),
    );
    return translation instanceof Promise && entry.kind === "command"
      ? translation.catch(refuseCommand)
      : translation;
  }

  async translate(entry: RequestEntry, given: Fields, caller: Caller): Promise<Translation> {
    return this.read(entry, given, caller, "linearizable");
  }

  keyReader(field: string): ((name: string) => Promise<NamedKey>) | undefined {
    const source = this.#openUnits.find(({ idField }) => idField === field)?.source;
    if (source === undefined) return undefined;
    return async (name) => {
      const thing = await source.named(name, "linearizable");
      return { key: String((await source.list()).idOf(thing)), dependsOn: this.#changesNames };
    };
  }

  describe(fields: Readonly<Record<string, FieldDefinition>>, of: "request" | "reply"): FieldForm[] {
    const forms = otherFormsOf(fields, this.#units).map(({ field, name, example }) => {
      const description = `${fields[field]!.doc}, such as ${example}`;
      const format = /^\d+\.\d+$/.test(example) ? { format: "decimal" } : {};
      return { field, name, schema: { type: "string", ...format, description } };
    });
    return of === "reply" || DECIMALS_OPTION in fields
      ? forms
      : [...forms, { field: undefined, name: DECIMALS_OPTION, schema: OPTION_SCHEMA }];
  }

  #codecOf(entry: RequestEntry): Codec {
    let codec = this.#codecs.get(entry);
    if (codec === undefined) {
      codec = { reader: new RequestReader(entry, this.#units), writers: new Map() };
      this.#codecs.set(entry, codec);
    }
    return codec;
  }

  /** @param name of the reply, if the request has several */
  #writerOf(entry: RequestEntry, name: unknown): ReplyWriter {
    const { writers } = this.#codecOf(entry);
    let writer = writers.get(name);
    if (writer === undefined) {
      const message = entry.replies.find((each) => kebab(each.name) === name) ?? entry.replies[0];
      writer = replyWriter(message.definition.fields, this.#units);
      writers.set(name, writer);
    }
    return writer;
  }
}

/** Words the failure of a look-up as that of the command, which was not sent. */
function refuseCommand(error: unknown): never {
  const isTransient = error instanceof Problem && (error.code === "NO_LEADER" || error.code === "OVERLOADED");
  throw isTransient ? new Problem(error.code, `Nothing was applied. ${error.message}`) : error;
}

const OPTION_SCHEMA = {
  type: "boolean",
  description: "true: the response includes symbols, decimals and dates next to its numbers",
};
