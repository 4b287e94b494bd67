export type { Api, ChannelTypes, FieldsOf, RequestTypes } from "./api.ts";
export { LockstepClient, type ClientState, type LockstepClientOptions } from "./client.ts";
export type { ClientOptions } from "./client-options.ts";
export type { ExtendedApi } from "./extended-api.ts";
export type {
  FeedBalances,
  FeedChannelTypes,
  FeedGap,
  FeedListener,
  FeedSubscription,
} from "./feed-types.ts";
export type { access, accounts, FeedChannels, LockstepApi, rejections, statement } from "./lockstep-api.ts";
export { isTransient, LockstepError } from "./lockstep-error.ts";
export type { Credentials } from "./requests/credentials.ts";
export { HttpClient } from "./requests/http-client.ts";
export type {
  CommandListener,
  CommandOptions,
  CommandSequence,
  QueryOptions,
  Requester,
} from "./requests/requester.ts";
export type {
  ChannelEvent,
  ChannelListener,
  ChannelSubscription,
  SubscriptionOptions,
} from "./requests/subscription.ts";
export { type Asset, Assets, readAmount, readTypedAmount, writeAmount } from "./units/assets.ts";
export { plainDecimal } from "./units/decimals.ts";
export { UnitError } from "./units/grid.ts";
export { type InDecimals, inDecimals } from "./units/in-decimals.ts";
