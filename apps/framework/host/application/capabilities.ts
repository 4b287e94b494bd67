import type { FeedOptions } from "@lockstep/gateway/feed/feed";
import { isOfPackage } from "../node/versions/package-contracts.ts";
import type { Application } from "./definition.ts";

/**
 * True when the application has the access service, and so API keys in its log. Others have only the development key.
 */
export function hasKeys({ protocols }: Application): boolean {
  return protocols.some(({ contract }) => contract.name === "access");
}

/** True when the application has the built-in accounts service, and so money. */
export function hasLedger({ protocols }: Application): boolean {
  return protocols.some(({ contract }) => contract.name === "accounts" && isOfPackage(contract));
}

/** Collects what the application's features add to the WebSocket feed. */
export function feedOf({ features = [] }: Pick<Application, "features">): FeedOptions {
  return {
    loaders: features.flatMap(({ feed }) => feed ?? []),
    publicChannels: features.flatMap(({ publicChannels = [] }) => publicChannels),
  };
}
