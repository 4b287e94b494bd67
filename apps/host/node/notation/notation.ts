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
import { isName, type KnownUnits, type OpenUnit, UnitLookup } from "./unit-lookup.ts";
import type { Unit, UnitSource, WordingUnit } from "./units.ts";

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
  readonly #cluster: GatewayCluster;
  /** Units with the removed things that only the history knows. */
  readonly #unitsWithPast: readonly OpenUnit[];
  /** Units that never ask the history. */
  readonly #openUnits: readonly OpenUnit[];
  /** Sources by the queries that list their things. */
  readonly #listed: ReadonlyMap<RequestEntry, UnitSource<unknown>>;
  readonly #things: NamedThings;
  readonly #codecs = new Map<RequestEntry, Codec>();
  readonly #changesNames: (command: RequestEntry) => boolean;

  constructor(
    cluster: GatewayCluster,
    units: readonly Unit[],
    readonly wordings: readonly Wording[],
  ) {
    this.#units = units;
    this.#cluster = cluster;
    this.#unitsWithPast = units.map((unit) => ({
      name: unit.name,
      idField: `${unit.name}Id`,
      source: unit.open(cluster),
    }));
    this.#openUnits = this.#unitsWithPast.map((unit) => ({
      ...unit,
      source: unit.source.withoutHistory ?? unit.source,
    }));
    this.#listed = new Map(
      units.map(({ listedBy }, at) => [
        cluster.catalog.request("query", listedBy),
        this.#unitsWithPast[at].source,
      ]),
    );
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
    return reader.hasOtherForms(fields) || reader.hasOption(fields) || reader.textIds?.areIn(fields) === true;
  }

  read(entry: RequestEntry, given: Fields, caller: Caller, consistency: Consistency): Awaitable<Translation> {
    const { reader } = this.#codecOf(entry);
    const hasOtherForms = reader.hasOtherForms(given);
    const isPlain = !reader.wantsOtherForms(given, hasOtherForms);
    reader.checkMembers(given);
    const numbered = reader.withNumberIds(given);
    const withTexts = (reply: Fields): Fields => reader.textIds?.write(reply, given) ?? reply;
    if (isPlain && !hasOtherForms) {
      return { fields: reader.withoutOtherForms(numbered), isPlain, answer: withTexts };
    }

    // A WebSocket's commands wait for the look-ups of the queries before them, so those of the state skip the history too.
    const isOfPast =
      entry.kind === "query" && (entry.isOfHistory || this.#things.haveUnits(entry.service, numbered));
    const units = isOfPast ? this.#unitsWithPast : this.#openUnits;
    const lookup = new UnitLookup(units, this.#things, entry, caller, consistency);
    const isGuardedHere = this.#lacksGuard(entry, reader);
    const asked = isGuardedHere ? reader.withoutGuard(numbered) : numbered;
    const found = andThen(this.#listed.get(entry)?.catchUp?.(consistency), () =>
      lookup.ofRequest(asked, reader.references),
    );
    const checked = isGuardedHere ? andThen(found, (known) => this.#guard(reader, numbered, known)) : found;
    const translation = andThen(checked, (known) => {
      const standIns = lookup.isByThing && hasOtherForms ? reader.standIns : undefined;
      // Without its thing the command has no units. A client's id could name a new thing by the time that it is applied.
      const isBlind = standIns !== undefined && lookup.hasMissed && !lookup.isByClientId;
      const read = isBlind
        ? { ...reader.withoutOtherForms(asked), ...standIns }
        : reader.read(asked, known, lookup);
      return andThen(read, (fields): Translation => {
        // Another command may create the missing order, or give its client id to one in a market with other ticks.
        const isUnsure = lookup.hasMissed || (lookup.isByClientId && hasOtherForms);
        return {
          fields,
          isPlain,
          content: standIns && (() => contentOf(entry, asked)),
          answer: (reply, isTable = false) => {
            if (isPlain) return withTexts(reply);
            const name = reply["reply"];
            const written = this.#writerOf(entry, name)(reply, lookup.scopesOfReply(reply, known), isTable);
            return withTexts(name === undefined ? written : { reply: name, ...written });
          },
          dependsOn: isUnsure ? (command) => command !== entry : this.#changesNames,
        };
      });
    });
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
    const { addedBy } = this.#units.find(({ name }) => `${name}Id` === field)!;
    return async (name) => {
      const thing = await source.named(name, "linearizable");
      return { key: String((await source.list()).idOf(thing)), addedBy, dependsOn: this.#changesNames };
    };
  }

  describe(fields: Readonly<Record<string, FieldDefinition>>, of: "request" | "reply"): FieldForm[] {
    const forms = otherFormsOf(fields, this.#units).map(
      ({ field, name, example, doc = fields[field]!.doc }) => {
        const format = /^\d+\.\d+$/.test(example) ? { format: "decimal" } : {};
        return {
          field,
          name,
          schema: { type: "string", ...format, description: `${doc}, such as ${example}` },
        };
      },
    );
    return of === "reply" || DECIMALS_OPTION in fields
      ? forms
      : [...forms, { field: undefined, name: DECIMALS_OPTION, schema: OPTION_SCHEMA }];
  }

  widen(
    entry: RequestEntry,
    fields: Readonly<Record<string, FieldDefinition>>,
  ): Readonly<Record<string, object>> {
    return this.#codecOf(entry).reader.textIds?.describe(fields) ?? {};
  }

  /** True if the active version lacks the command's guard. If that is unknown, the node refuses a field that it lacks. */
  #lacksGuard({ service }: RequestEntry, { guard }: RequestReader): boolean {
    if (guard === undefined) return false;
    const { catalog, port } = this.#cluster;
    const version = port.status().activeVersions?.[catalog.protocol(service)!.contract.schemaId];
    return version !== undefined && version < guard.since;
  }

  /** @returns the same units, if the request names no other */
  #guard(reader: RequestReader, given: Fields, known: KnownUnits): Awaitable<KnownUnits> {
    const { name, field } = reader.guard!.form;
    const wanted = given[name] ?? given[field];
    if (!isName(wanted)) return known;
    const { source } = this.#openUnits.find((unit) => unit.name === name)!;
    return andThen(source.named(wanted), (named) => (reader.checkGuard(given, known, named), known));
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

/** Writes a request so that the order of its members does not count. */
function contentOf({ url }: RequestEntry, given: Fields): Uint8Array {
  return Buffer.from(url + JSON.stringify(given, Object.keys(given).toSorted()));
}

/** Words the failure of a look-up as that of the command, which was not sent. */
function refuseCommand(error: unknown): never {
  const isTransient = error instanceof Problem && (error.code === "NO_LEADER" || error.code === "OVERLOADED");
  throw isTransient ? new Problem(error.code, `Nothing was applied. ${error.message}`) : error;
}

const OPTION_SCHEMA = {
  type: "boolean",
  description:
    "true to add symbols, decimals and dates to the numbers of the response; absent: true if the request has any",
};
