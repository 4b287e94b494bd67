// The entry point `lockstep/contract`: what a class-based service is made of. It uses no Node API.

// Contracts.
export { defineContract } from "./define-contract.ts";
export * from "./fields.ts";
export { type MessageTypes, type Protocol, protocol } from "./protocol.ts";
export { defineRoles, type Roles } from "./roles.ts";
export type { ApiOf } from "./wire/json/api-types.ts";

// Services.
export { type Context, Role, type Service, type StateReader, type StateWriter } from "./context.ts";
export { MessageBuffer } from "./message-buffer.ts";
export { OutcomeUnknown, UnknownReason } from "./outcome.ts";
export type { ClientChannel } from "./service.ts";
export { personOf } from "./values/personal.ts";

// State in snapshots.
export {
  flag,
  key,
  list,
  number,
  numbers,
  oneOf,
  ownerKey,
  since as storedSince,
  type StateOf,
  storedAs,
  StoredEntity,
  type StoredIn,
  text,
} from "./services/state/stored-entity.ts";

// Projections of the history.
export {
  completeSinceUs,
  cursor,
  PAGE_ROWS_MAX,
  pageFields,
  pageRejections,
  readPage,
  readRows,
  tellGap,
  timeUs,
} from "./history-page.ts";
export { type History, on, type Projection, ProjectionHandlers, type Table } from "./projection.ts";
