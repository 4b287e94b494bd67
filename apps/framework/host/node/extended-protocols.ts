import { extendedContract } from "@lockstep/domain/contract/services/extensions/extended-contract";
import { type Protocol, withContract } from "@lockstep/domain/contract/protocol";
import type { Feature } from "../application.ts";

/** Gives the protocol of a product's service, or of its history, the rejections and custom fields of the product's extensions. */
export function extendedProtocol(protocol: Protocol, features: readonly Feature[]): Protocol {
  const { contract } = protocol;
  const products = features.filter(({ extensible }) =>
    extensible?.services.includes(contract.partOf ?? contract.name),
  );
  const additions = features.flatMap(({ extends: added }) =>
    products.some(({ name }) => name === added?.product) ? [added!] : [],
  );
  return additions.length === 0 ? protocol : withContract(protocol, extendedContract(contract, additions));
}

/** @throws RangeError if an extension has the schema id of another service */
export function checkSchemaIds(features: readonly Feature[]): void {
  const contracts = features.flatMap(({ protocols = [] }) => protocols.map(({ contract }) => contract));
  for (const { name, extends: added } of features.toReversed()) {
    const other = contracts.find((one) => one.schemaId === added?.contract.schemaId && one.name !== name);
    if (other === undefined) continue;
    throw new RangeError(
      `${name} and ${other.name} both have schema id ${other.schemaId}: give the newer one another name`,
    );
  }
}
