// Clients write symbols, decimals and dates. Contracts have only integers: ids, ticks, lots, minor units and microseconds.
// This folder converts between the two notations. For BTC-USD, with a tick of 1.00 USD and a lot of 0.01 BTC:
//
//   the client sends    { "accountId": 1, "market": "BTC-USD", "side": "buy", "price": "65200", "quantity": "0.05" }
//   the exchange gets   { accountId: 1, marketId: 2, side: "buy", priceTicks: 65200, quantityLots: 5 }
//   it replies          { executedLots: 0, remainingLots: 5, … }
//   the client gets     { "executedLots": 0, "executed": "0.00", "remainingLots": 5, "remaining": "0.05", … }
//
// `Notation.read`, below, takes a request through these steps:
//
//   1. readable-fields.ts     `market`, `price` and `quantity` stand for `marketId`, `priceTicks` and `quantityLots`
//   2. instrument-lookup.ts   "BTC-USD" is market 2, by the cached list in symbols/. An amendment may name only its
//                             order: entity-lookup.ts then finds that order's market
//   3. decimals-to-ticks.ts   "65200" is 65200 of that market's ticks, and "0.05" is 5 of its lots
//   4. ticks-to-decimals.ts   the reply gets a decimal after each such integer
//
// An instrument is a market or an asset: what gives a number its scale. The steps are the same for both, and a `Unit`
// (unit.ts) supplies what differs: asset-unit.ts here, and apps/trading/markets/market-unit.ts. The arithmetic is the
// client library's, so that both sides agree: `Market.ticks` in apps/trading/client/market.ts.
//
// Hot path: on the leader, an order with a cached symbol passes all steps without a promise. Hence `andThen`, not `await`.
import type { FieldDefinition } from "@lockstep/domain/contract/contract";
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
import { RequestReader } from "./decimals-to-ticks.ts";
import { EntityLookup } from "./entity-lookup.ts";
import { InstrumentGuard } from "./instrument-guard.ts";
import { InstrumentLookup, type Instruments, type OpenUnit } from "./instrument-lookup.ts";
import { describeReadableFields, fieldTreeOf, isEmpty } from "./readable-fields.ts";
import { ReplyWriter } from "./ticks-to-decimals.ts";
import type { Unit, UnitSource, WordingUnit } from "./unit.ts";

/**
 * Makes a gateway's option `forms`, which is undefined if no contract has a readable field.
 *
 * @param featureUnits units beside assets, such as markets
 */
export function notationOf(
  featureUnits: readonly (Unit | WordingUnit)[] = [],
): (cluster: GatewayCluster) => FieldForms | undefined {
  return (cluster) => {
    const { requests } = cluster.catalog;
    const paths = new Set(requests.map(pathOf));
    const available = [...featureUnits, assetUnit].filter(
      (unit) => !("listedBy" in unit) || paths.has(unit.listedBy),
    );
    const units = available.filter((unit) => "listedBy" in unit);
    const wordings = available.flatMap(({ wording }) => wording ?? []);
    const isNeeded = requests
      .flatMap(({ fields, replies }) => [fields, ...replies.map(({ definition }) => definition.fields)])
      .some((fields) => !isEmpty(fieldTreeOf(fields, units)));
    return isNeeded ? new Notation(cluster, units, wordings) : undefined;
  };
}

/** What is derived from the contract for one kind of request, at its first use. */
interface Codec {
  readonly reader: RequestReader;
  readonly writer: ReplyWriter;
  readonly guard: InstrumentGuard | undefined;
}

class Notation implements FieldForms {
  readonly #cluster: GatewayCluster;
  readonly #units: readonly Unit[];
  /** The units, with the instruments of the services' state. */
  readonly #withoutHistory: readonly OpenUnit[];
  /** The same, with the removed instruments that only the history knows. */
  readonly #withHistory: readonly OpenUnit[];
  readonly #sourcesByListQuery: ReadonlyMap<RequestEntry, UnitSource<unknown>>;
  readonly #entities: EntityLookup;
  readonly #codecs = new Map<RequestEntry, Codec>();
  readonly #changesSymbols: (command: RequestEntry) => boolean;

  constructor(
    cluster: GatewayCluster,
    units: readonly Unit[],
    readonly wordings: readonly Wording[],
  ) {
    const { catalog } = cluster;
    this.#cluster = cluster;
    this.#units = units;
    this.#withHistory = units.map((unit) => ({
      name: unit.name,
      idField: `${unit.name}Id`,
      source: unit.open(cluster),
    }));
    this.#withoutHistory = this.#withHistory.map((unit) => ({
      ...unit,
      source: unit.source.withoutHistory ?? unit.source,
    }));
    this.#sourcesByListQuery = new Map(
      units.map(({ listedBy }, at) => [catalog.request("query", listedBy), this.#withHistory[at].source]),
    );
    const unitNames = units.map(({ name }) => name);
    this.#entities = new EntityLookup(cluster, unitNames);
    const changingPaths = units.flatMap(({ changedBy = [] }) => changedBy);
    const changing = new Set(catalog.requests.filter((entry) => changingPaths.includes(pathOf(entry))));
    this.#changesSymbols = (command) => changing.has(command);
  }

  areIn(entry: RequestEntry, given: Fields): boolean {
    const { reader } = this.#codecOf(entry);
    return reader.hasReadableFields(given) || reader.hasDecimalsOption(given) || reader.hasTextIds(given);
  }

  read(entry: RequestEntry, given: Fields, caller: Caller, consistency: Consistency): Awaitable<Translation> {
    const { reader, writer, guard } = this.#codecOf(entry);

    // 1. Which fields are in the client's notation?
    const hasReadableFields = reader.hasReadableFields(given);
    const isPlain = !reader.wantsReadableReply(given, hasReadableFields);
    reader.checkFieldNames(given);
    const numbered = reader.withNumericIds(given);
    if (isPlain && !hasReadableFields) {
      const answer = (reply: Fields): Fields => writer.withTextIds(reply, given);
      return { fields: reader.withoutReadableFields(numbered), isPlain, answer };
    }

    // 2. Find the market or asset.
    const units = this.#mayUseHistory(entry, numbered) ? this.#withHistory : this.#withoutHistory;
    const lookup = new InstrumentLookup(units, this.#entities, entry, caller, consistency);
    const isGuardedHere = guard?.isUnknownToService(this.#cluster) === true;
    const request = isGuardedHere ? guard.removeFrom(numbered) : numbered;
    const caughtUp = this.#sourcesByListQuery.get(entry)?.catchUp?.(consistency);
    let found: Awaitable<Instruments> = andThen(caughtUp, () => lookup.ofRequest(request, reader.references));
    if (isGuardedHere) found = andThen(found, (instruments) => guard.check(numbered, instruments));

    const translation = andThen(found, (instruments) => {
      // 3. Convert the decimals. An unknown order has no market to convert them by, so placeholders let the service
      // reject the command. Not so with a client order id: it could name a new order when the command is applied.
      const placeholders = lookup.isByEntity && hasReadableFields ? reader.placeholders : undefined;
      const converted =
        placeholders !== undefined && lookup.isEntityMissing && !lookup.isByClientId
          ? { ...reader.withoutReadableFields(request), ...placeholders }
          : reader.read(request, instruments, lookup);

      return andThen(converted, (fields): Translation => {
        // Another command may create the missing order, or give its client id to one in a market with other ticks.
        const dependsOnOthers = lookup.isEntityMissing || (lookup.isByClientId && hasReadableFields);
        return {
          fields,
          isPlain,
          // A retry may get the placeholders, so its idempotency key must not depend on the converted fields.
          content: placeholders && (() => canonicalBytesOf(entry, request)),
          // 4. Add decimals to the reply.
          answer: (reply, isTable = false) =>
            writer.withTextIds(
              isPlain ? reply : writer.write(reply, lookup.scopesOfReply(reply, instruments), isTable),
              given,
            ),
          dependsOn: dependsOnOthers ? (command) => command !== entry : this.#changesSymbols,
        };
      });
    });
    return translation instanceof Promise && entry.kind === "command"
      ? translation.catch(throwAsNotApplied)
      : translation;
  }

  async translate(entry: RequestEntry, given: Fields, caller: Caller): Promise<Translation> {
    return this.read(entry, given, caller, "linearizable");
  }

  keyReader(field: string): ((symbol: string) => Promise<NamedKey>) | undefined {
    const at = this.#withoutHistory.findIndex(({ idField }) => idField === field);
    if (at === -1) return undefined;
    const { source } = this.#withoutHistory[at];
    const { addedBy } = this.#units[at];
    return async (symbol) => {
      const instrument = await source.named(symbol, "linearizable");
      const id = (await source.list()).idOf(instrument);
      return { key: String(id), addedBy, dependsOn: this.#changesSymbols };
    };
  }

  describe(fields: Readonly<Record<string, FieldDefinition>>, of: "request" | "reply"): FieldForm[] {
    return describeReadableFields(fields, this.#units, of);
  }

  widen(
    entry: RequestEntry,
    fields: Readonly<Record<string, FieldDefinition>>,
  ): Readonly<Record<string, object>> {
    return this.#codecOf(entry).reader.textIds?.describe(fields) ?? {};
  }

  /** Commands never wait for the history. Nor do most queries of the state: on a WebSocket, commands queue behind them. */
  #mayUseHistory(entry: RequestEntry, fields: Fields): boolean {
    return entry.kind === "query" && (entry.isOfHistory || this.#entities.haveUnits(entry.service, fields));
  }

  #codecOf(entry: RequestEntry): Codec {
    let codec = this.#codecs.get(entry);
    if (codec === undefined) {
      const units = this.#units;
      const tree = fieldTreeOf(entry.fields, units);
      const reader = new RequestReader(entry, tree, units);
      const writer = new ReplyWriter(entry, units, reader.textIds);
      codec = { reader, writer, guard: InstrumentGuard.of(entry, tree, this.#withoutHistory) };
      this.#codecs.set(entry, codec);
    }
    return codec;
  }
}

const pathOf = ({ service, name }: RequestEntry): string => `${service}.${name}`;

/** Serialises a request so that the order of its fields does not count. */
function canonicalBytesOf({ url }: RequestEntry, request: Fields): Uint8Array {
  return Buffer.from(url + JSON.stringify(request, Object.keys(request).toSorted()));
}

/** Reports a failed lookup as the failure of the command, which was not sent. */
function throwAsNotApplied(error: unknown): never {
  const isTransient = error instanceof Problem && (error.code === "NO_LEADER" || error.code === "OVERLOADED");
  throw isTransient ? new Problem(error.code, `Nothing was applied. ${error.message}`) : error;
}
