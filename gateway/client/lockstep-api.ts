import type { AccountChannels } from "./feed-types.ts";
import type * as access from "./messages/access.ts";
import type * as accounts from "./messages/accounts.ts";
import type * as rejections from "./messages/rejections.ts";
import type * as statement from "./messages/statement.ts";

/**
 * The APIs that a client has by default. A business adds its own by declaration merging, as a Fastify plugin does:
 *
 *     declare module "@lockstep/gateway/client/lockstep-api" {
 *       interface KnownApis {
 *         readonly auction: auction.Api;
 *       }
 *     }
 */
export interface KnownApis {
  readonly access: access.Api;
  readonly accounts: accounts.Api;
  readonly rejections: rejections.Api;
  readonly statement: statement.Api;
}

/** The channels of the feed, by name. A business adds its own in the same way. */
export interface FeedChannels extends AccountChannels {}

/** Requests, replies and events of the framework's services, and of each business whose client is imported. */
export type LockstepApi = IntersectionOf<KnownApis>;

type IntersectionOf<Members> = {
  [Name in keyof Members]: (member: Members[Name]) => void;
}[keyof Members] extends (all: infer All) => void
  ? All
  : never;

export type { access, accounts, rejections, statement };
