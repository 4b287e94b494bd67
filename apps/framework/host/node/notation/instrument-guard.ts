import type { RequestEntry } from "@lockstep/gateway/catalog";
import type { Fields } from "@lockstep/gateway/http/field-forms";
import { andThen, type Awaitable } from "@lockstep/gateway/requests/awaitable";
import type { GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import { copyOf, invalidValue } from "./decimals-to-ticks.ts";
import { type Instruments, isTextOrNumber, type OpenUnit } from "./instrument-lookup.ts";
import type { FieldTree, ReadableField } from "./readable-fields.ts";
import type { UnitSource } from "./unit.ts";

/**
 * An optional `marketId` or `assetId` that a later version has added to a command: a cancel may name a market, and is
 * rejected if its order is in another. Until that version is active, the gateway removes the field and checks it itself.
 */
export class InstrumentGuard {
  /** @returns undefined if the request has no such field */
  static of(entry: RequestEntry, tree: FieldTree, units: readonly OpenUnit[]): InstrumentGuard | undefined {
    const unit = units.find(({ name }) => tree.forms.has(name));
    if (unit === undefined || entry.kind === "query") return undefined;
    const symbol = tree.forms.get(unit.name)!;
    const { since, optional } = entry.fields[symbol.field];
    if (optional !== true || since === undefined) return undefined;
    return new InstrumentGuard(entry.service, symbol, since, unit.source, units.indexOf(unit));
  }

  private constructor(
    private readonly service: string,
    private readonly symbol: ReadableField,
    private readonly since: number,
    private readonly source: UnitSource<unknown>,
    private readonly unitIndex: number,
  ) {}

  /** False also if the active version is unknown: the node then rejects a field that it lacks. */
  isUnknownToService({ catalog, port }: GatewayCluster): boolean {
    const version = port.status().activeVersions?.[catalog.protocol(this.service)!.contract.schemaId];
    return version !== undefined && version < this.since;
  }

  removeFrom(given: Fields): Fields {
    const { name, field } = this.symbol;
    return copyOf(given, (each) => each !== name && each !== field);
  }

  /**
   * @param instruments those of the order or other entity that the command names; returned as they are
   * @throws Problem if the guard names another one
   */
  check(given: Fields, instruments: Instruments): Awaitable<Instruments> {
    const { name, field } = this.symbol;
    const symbolOrId = given[name] ?? given[field];
    if (!isTextOrNumber(symbolOrId)) return instruments;
    return andThen(this.source.named(symbolOrId), (claimed) => {
      const { list, thing: actual } = instruments.scopes[this.unitIndex];
      if (actual === undefined || list.idOf(actual) === list.idOf(claimed)) return instruments;
      const givenAs = isTextOrNumber(given[name]) ? name : field;
      const expected = `the ${name} of what the command names, which is ${list.idOf(actual)}`;
      throw invalidValue(givenAs, given[givenAs], expected);
    });
  }
}
