import { type Asset, Assets } from "@lockstep/gateway/client";
import { ANONYMOUS } from "@lockstep/gateway/requests/gateway-cluster";
import { amountForm } from "./amounts.ts";
import { CachedList } from "./cached-list.ts";
import type { Conversion, Unit } from "./units.ts";

const LIST = "accounts.assets";

const code: Conversion<Asset> = {
  example: "USD",
  read: (name, { list }) => list.named(name).assetId,
  write: (id, { list }) => list.withId(id)?.code,
};

/** Codes of assets in place of their ids, and decimal amounts in place of minor units. */
export const assetUnit: Unit<Asset> = {
  name: "asset",
  listedBy: LIST,
  formOf(field, definition) {
    if (/assetId$/i.test(field)) return [field.slice(0, -"Id".length), code];
    const isAmount = definition.unit === "minor units" || definition.unit === "minor units of the asset";
    return isAmount ? amountForm<Asset>(field, definition, (asset) => asset) : undefined;
  },
  open(cluster) {
    const cache = new CachedList(cluster, async () => {
      const { body } = await cluster.query(ANONYMOUS, LIST, {}, { consistency: "local" });
      return new Assets(body["assets"] as unknown as readonly Asset[]);
    });
    return {
      named: (name) => cache.find("asset", name, (assets) => assets.asset(name)),
      async list() {
        const assets = await cache.youngerThan();
        return {
          usual: assets.all.length === 1 ? assets.all[0] : undefined,
          idOf: ({ assetId }) => assetId,
          withId: (id) => assets.all.find(({ assetId }) => assetId === id),
          named: (name) => assets.asset(name),
        };
      },
    };
  },
};
