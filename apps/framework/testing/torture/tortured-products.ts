import type { Application } from "@lockstep/host/application";
import { fromProducts, hasService, largestApplication } from "../products.ts";
import type { ProductLoad } from "./load/script.ts";
import type { Watch } from "./load/watchers.ts";

/** Application that the tortured nodes run. */
export const application: Application = await largestApplication();

/** Loads for its services, in the order of their schema ids. */
export const productLoads: readonly ProductLoad[] = (
  await fromProducts<ProductLoad>("testing/torture/index", "load")
)
  .filter(({ contract }) => hasService(application, contract.name))
  .toSorted((one, other) => one.contract.schemaId - other.contract.schemaId);

export const productWatches: readonly Watch[] = await fromProducts<Watch>("testing/torture/watch", "watch");
