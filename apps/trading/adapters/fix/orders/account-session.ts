import type { LockstepClient } from "@lockstep/trading/client";
import type { SessionOutbox } from "../session/outbox.ts";
import type { ClientIds } from "./client-ids.ts";
import type { OrderLists } from "./order-lists.ts";
import type { OrderReports } from "./order-reports.ts";
import type { PendingRequests } from "./pending-requests.ts";
import type { RequestIdentities } from "./request-identities.ts";

/** Parts of a session that all requests for its account use. */
export interface AccountSession {
  readonly client: LockstepClient;
  readonly accountId: number;
  readonly ids: ClientIds;
  readonly lists: OrderLists;
  readonly pending: PendingRequests;
  readonly reports: OrderReports;
  readonly outbox: SessionOutbox;
  readonly identities: RequestIdentities;
  /** Returns the log's time, in milliseconds since 1970. */
  readonly nowMs: () => number;
  /** Ends the session after an error that no request can report. */
  readonly onFailed: (error: Error) => void;
}
