import { RunningFork } from "@lockstep/domain/contract/services/forks/running-fork";
import type { Feature } from "../application.ts";

/** Lists the service of each product's fork after the product, as an extension of it, unless the fork has changed nothing. */
export function withForks(features: readonly Feature[]): Feature[] {
  return features.flatMap((product) => {
    const { fork, extensible } = product;
    if (fork === undefined || fork.contract.version === 0) return [product];
    const { contract, customFields, declared } = fork;
    const isListed = features.some((feature) => feature.extends?.contract === declared);
    const feature: Feature = {
      name: contract.name,
      services: ({ extensions }) => [
        new RunningFork(fork, product.name, extensible?.needs ?? {}, extensions).service,
      ],
      protocols: [fork.protocol()],
      extends: { product: product.name, contract: declared, customFields, module: import.meta.url },
    };
    return isListed ? [product] : [product, feature];
  });
}
