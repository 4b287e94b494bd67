// What differs between two states: the fields of some services, added up over their rows, and the ledger's balances.
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { type Entity, valuesOf, visitEntities } from "@lockstep/cluster/time-travel/entity";
import { differenceOf } from "@lockstep/cluster/time-travel/entity-differences";
import { accountInKey, assetInKey } from "@lockstep/domain/accounts/balances/balance-key";
import { MIGRATION_PARTS } from "@lockstep/domain/contract/services/declaration/migrations";

export interface Asset {
  readonly assetId: number;
  readonly code: string;
  readonly decimals: number;
}

export interface FieldChange {
  /** Such as `referral.referred.earned`; without a field, for the rows that only one state has. */
  readonly path: string;
  rows: number;
  /** Sums over these rows; for a text, its values in the first. */
  was: number | string;
  would: number | string;
}

/** Amounts are minor units. */
export interface BalanceChange {
  readonly accountId: number;
  readonly assetId: number;
  /** `held` if only the share that is held differs. */
  readonly part: "total" | "held";
  readonly was: number;
  readonly would: number;
}

export interface StateChanges {
  readonly fields: readonly FieldChange[];
  /** The largest change first. */
  readonly balances: readonly BalanceChange[];
  readonly assets: readonly Asset[];
}

const LEDGER = "accounts";

/** Copies the state of some services, and the ledger's assets and balances. */
export function comparedState(machine: StateMachine, services: readonly string[]): Entity[] {
  const entities: Entity[] = [];
  visitEntities(
    machine,
    (service, kind) =>
      service === LEDGER ? kind === "asset" || kind === "balance" : !MIGRATION_PARTS.has(kind),
    (entity) => entities.push(entity),
    { services: [LEDGER, ...services] },
  );
  return entities;
}

export function stateChanges(was: readonly Entity[], would: readonly Entity[]): StateChanges {
  const fields = new Map<string, FieldChange>();
  const balances: BalanceChange[] = [];
  for (const [before, after] of pairsOf(was, would)) {
    const { service, kind } = (before ?? after)!;
    if (service !== LEDGER) addFields(fields, before, after);
    else if (kind === "balance") balances.push(...balanceChange(before, after));
  }
  const size = (change: BalanceChange): number => Math.abs(change.would - change.was);
  const assets = would
    .filter(({ service, kind }) => service === LEDGER && kind === "asset")
    .map((asset) => ({
      assetId: asset.key,
      code: String(valuesOf(asset, "code")[0]),
      decimals: numberIn(asset, "decimals"),
    }));
  return {
    fields: [...fields.values()],
    balances: balances.sort((one, other) => size(other) - size(one)),
    assets,
  };
}

function* pairsOf(
  was: readonly Entity[],
  would: readonly Entity[],
): Iterable<[Entity | undefined, Entity | undefined]> {
  const nameOf = ({ service, kind, key }: Entity): string => `${service} ${kind} ${key}`;
  const left = new Map(was.map((entity) => [nameOf(entity), entity]));
  for (const entity of would) {
    yield [left.get(nameOf(entity)), entity];
    left.delete(nameOf(entity));
  }
  for (const entity of left.values()) yield [entity, undefined];
}

function addFields(
  changes: Map<string, FieldChange>,
  before: Entity | undefined,
  after: Entity | undefined,
): void {
  const entity = (before ?? after)!;
  const isTable = entity.kind !== "state";
  const table = isTable ? `${entity.service}.${entity.kind}` : entity.service;
  const add = (path: string, was: number | string, would: number | string): void => {
    const known = changes.get(path);
    if (known === undefined) return void changes.set(path, { path, rows: 1, was, would });
    known.rows++;
    if (typeof known.was === "number" && typeof was === "number") known.was += was;
    if (typeof known.would === "number" && typeof would === "number") known.would += would;
  };
  if (isTable && (before === undefined || after === undefined)) add(table, before ? 1 : 0, after ? 1 : 0);
  const empty = { ...entity, fields: [] };
  for (const field of differenceOf(before ?? empty, after ?? empty)?.fields ?? []) {
    // A row or a field that one state lacks counts as empty there.
    const blank = typeof (field.before ?? field.after) === "number" ? 0 : "";
    const [was, would] = [field.before ?? blank, field.after ?? blank];
    if (was !== would && field.name !== "key") add(`${table}.${field.name}`, was, would);
  }
}

function balanceChange(before: Entity | undefined, after: Entity | undefined): BalanceChange[] {
  const { key } = (before ?? after)!;
  const place = { accountId: accountInKey(key), assetId: assetInKey(key) };
  const [was, would] = [before, after].map((entity) => numberIn(entity, "free") + numberIn(entity, "held"));
  if (was !== would) return [{ ...place, part: "total", was, would }];
  const [wasHeld, wouldHeld] = [numberIn(before, "held"), numberIn(after, "held")];
  return wasHeld === wouldHeld ? [] : [{ ...place, part: "held", was: wasHeld, would: wouldHeld }];
}

function numberIn(entity: Entity | undefined, name: string): number {
  return entity === undefined ? 0 : Number(valuesOf(entity, name)[0] ?? 0);
}
