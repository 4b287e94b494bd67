import { type Asset, Assets, writeAmount } from "@lockstep/gateway/client";
import { pageWith } from "@lockstep/gateway/client/units/all-rows";
import { findById } from "@lockstep/gateway/client/units/names";
import type { Fields } from "@lockstep/gateway/http/field-forms";
import { andThen } from "@lockstep/gateway/requests/awaitable";
import { ANONYMOUS, type GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import type { RejectedRequest } from "@lockstep/gateway/requests/rejection-texts";
import { decimalAmount } from "./amounts.ts";
import { CachedList } from "./symbols/cached-list.ts";
import { CurrentQuery } from "./symbols/current-query.ts";
import { GrowingList } from "./symbols/growing-list.ts";
import { SymbolResolver } from "./symbols/symbol-resolver.ts";
import type { Conversion, Unit, UnitList } from "./unit.ts";

const LIST = "accounts.assets";

const code: Conversion<Asset> = {
  example: "USD",
  read(text, { thing: asset, list }) {
    // A code may pass to a new asset at any time: the id must be that of the asset whose decimals were used.
    const listed = list.named(text);
    return (asset?.code === listed.code ? asset : listed).assetId;
  },
  write: (id, { list }) => list.withId(id)?.code,
};

/** Looks up an asset for the sentence of a rejection. */
export function assetOf({ lookUp }: RejectedRequest, id: number | undefined): Asset | undefined {
  if (id === undefined || Number.isNaN(id)) return undefined;
  const page = lookUp<{ assets: readonly Asset[] }>(LIST, { ...pageWith(id) }, id);
  return page?.assets.find(({ assetId }) => assetId === id);
}

/** Makes the list of the assets that the gateway's node knows. */
export function assetListOf(cluster: GatewayCluster): GrowingList<Asset> {
  const query = async (page: object): Promise<readonly Asset[]> =>
    (await cluster.query(ANONYMOUS, LIST, page, { consistency: "local" })).body["assets"] as never;
  return new GrowingList(query, (asset) => [asset.assetId, asset.code]);
}

/** Writes `12.50 USD`. */
export function moneyText(asset: Asset | undefined, minorUnits: number): string | undefined {
  return asset && `${writeAmount(asset, minorUnits)} ${asset.code}`;
}

/** Codes of assets in place of their ids, and decimal amounts in place of minor units. */
export const assetUnit: Unit<Asset> = {
  name: "asset",
  listedBy: LIST,
  changedBy: ["accounts.create-asset", "accounts.retire-asset"],
  formOf(field, definition) {
    if (/assetId$/i.test(field)) return [field.slice(0, -"Id".length), code];
    const isAmount = definition.unit === "minor units" || definition.unit === "minor units of the asset";
    return isAmount ? decimalAmount<Asset>(field, definition, (asset) => asset) : undefined;
  },
  wording(term, rejected) {
    const { fields, value } = rejected;
    if (term === "assetName") return assetOf(rejected, value)?.code;
    const minorUnits = term === "amount" ? value : term === "cost" ? Number(fields["amount"]) : NaN;
    return Number.isNaN(minorUnits)
      ? undefined
      : moneyText(assetOf(rejected, Number(fields["assetId"])), minorUnits);
  },
  open(cluster) {
    const rows = assetListOf(cluster);
    const lists = new CachedList(cluster, async () => listOf(await rows.load()), LIST);
    const pages = new CurrentQuery(cluster, LIST, (afterId) => ({ afterId, pageSize: 1 }));
    const firstIdOf = (page: Fields): number | undefined => (page["assets"] as readonly Asset[])[0]?.assetId;
    // A version without pages retires nothing.
    const codes = new SymbolResolver<AssetList, Asset>(lists, {
      field: "asset",
      search: (list, codeOrId) => list.named(codeOrId),
      symbolOf: (asset) => asset.code,
      confirm: (asset, _codeOrId, consistency) =>
        andThen(pages.reply(asset.assetId - 1, consistency), (page) =>
          page === undefined || firstIdOf(page) === asset.assetId ? asset : undefined,
        ),
      hasGrown: ({ lastId }, consistency) =>
        andThen(
          pages.reply(lastId, consistency),
          (page) => page !== undefined && (firstIdOf(page) ?? 0) > lastId,
        ),
    });
    return {
      named: (codeOrId, consistency = "linearizable") => codes.find(codeOrId, consistency),
      list: () => lists.from("cache"),
    };
  },
};

interface AssetList extends UnitList<Asset> {
  readonly lastId: number;
}

function listOf(all: readonly Asset[]): AssetList {
  const assets = new Assets(all);
  return {
    lastId: all.at(-1)?.assetId ?? 0,
    usual: all.length === 1 ? all[0] : undefined,
    idOf: ({ assetId }) => assetId,
    withId: (id) => findById(all, id, (asset) => [asset.assetId, asset.code]),
    named: (codeOrId) => assets.asset(codeOrId),
  };
}
