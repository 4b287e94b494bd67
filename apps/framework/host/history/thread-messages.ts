import type { EventStretch } from "@lockstep/cluster/history/event-taker";
import type { EventsDigest, PositionRange } from "@lockstep/cluster/history/events-digest";
import type { HistoryFormat } from "@lockstep/cluster/history/history-store";
import type { EventCursor } from "@lockstep/domain/contract/projection";
import type { ExitGuard } from "./exit-guard.ts";

/** Messages from a node to a thread that takes its events. */
export type ToTaker =
  | { readonly kind: "events"; readonly stretch: EventStretch }
  /** The next events are only in the log, at least up to this position. */
  | { readonly kind: "missed"; readonly throughPosition: number }
  | { readonly kind: "stop" };

export type FromTaker =
  /** Requests the events after a place. */
  | { readonly kind: "begin"; readonly cursor: EventCursor }
  /** Acknowledges the last stretch and requests the next one, in the same memory. */
  | { readonly kind: "next"; readonly memory: ArrayBuffer }
  /** Says why the thread cannot do its work; undefined when it can again. */
  | { readonly kind: "problem"; readonly text: string | undefined }
  | { readonly kind: "notice"; readonly text: string };

export interface TakerThreadData {
  /** The node's directory. */
  readonly directory: string;
  /** Compiled module that exports the `application`. */
  readonly application: string;
}

export interface HistoryThreadData extends TakerThreadData {
  /** URLs of the other members' gateways; they may have rows that this node cannot make. */
  readonly members: readonly string[];
  /** File with the secret by which members authenticate each other. */
  readonly secretPath: string;
  /** Size limit of the rows and space to keep free, both in the format of `--disk-reserve`. */
  readonly size: string | undefined;
  readonly diskReserve: string | undefined;
  /** As `historyFormatOf` returns it. */
  readonly format?: HistoryFormat | undefined;
}

/** Start data of such a thread. */
export type StartData<Data extends TakerThreadData> = Data & {
  /** URL of the thread's main module. */
  readonly mainModule: string;
  /** Last position whose events the node had when it looked. */
  readonly end: Float64Array;
  readonly exitGuard: ExitGuard;
};

export type ToHistory =
  | ToTaker
  | {
      readonly kind: "query";
      readonly id: number;
      readonly message: Uint8Array;
      readonly principalId: number;
      readonly roles: number;
      /** The query waits until the rows are complete up to this position. */
      readonly minPosition: number;
    }
  /** Requests a page of a channel's events, oldest first. */
  | {
      readonly kind: "read";
      readonly id: number;
      readonly channel: string;
      readonly key: number;
      readonly after: EventCursor;
      readonly minPosition: number;
    }
  /** Requests a message when the rows are complete up to this position. */
  | { readonly kind: "reach"; readonly id: number; readonly minPosition: number }
  /** Requests the rows as a file, for a member with the same projections and a shorter history. */
  | {
      readonly kind: "copy";
      readonly id: number;
      readonly projections: string;
      readonly completeSince: number;
      /** Directory to create. */
      readonly directory: string;
    }
  /** Requests the digest of as much of a range as the rows have. */
  | { readonly kind: "digest"; readonly id: number; readonly range: PositionRange }
  /** Requests new rows, because they differ from a member's. */
  | {
      readonly kind: "repair";
      readonly id: number;
      /** URLs of the members whose rows may be copied. */
      readonly sources: readonly string[];
    }
  /** Updates the URLs of the other members' gateways. */
  | { readonly kind: "members"; readonly members: readonly string[] }
  /** Reports the position of the node's newest snapshot. */
  | { readonly kind: "snapshot"; readonly position: number }
  /** Reports that the log has activated another format. */
  | { readonly kind: "format"; readonly format: HistoryFormat | undefined }
  /** Answers "fetch". */
  | { readonly kind: "fetched"; readonly directory: string; readonly isThere: boolean }
  /** Cancels a query. */
  | { readonly kind: "forget"; readonly id: number };

export interface PastPage {
  readonly events: readonly {
    readonly message: Uint8Array;
    readonly position: number;
    readonly step: number;
    /** Absent in the pages of nodes before 0.7. */
    readonly timeUs?: number;
  }[];
  /** Position that the rows have reached, if this is the last page. */
  readonly endPosition: number | undefined;
}

/** State of a node's rows. */
export interface RowsState {
  /** Position up to which the rows are complete. */
  readonly position: number;
  /** Cluster time of that position, in microseconds since 1970. */
  readonly timeUs: number;
  /** Position up to which they are committed; the others are in memory. */
  readonly storedPosition: number;
  /** Position before which events are missing; 0 if none are. */
  readonly completeSince: number;
  /** Disk space. */
  readonly bytes: number;
  /** Position that a rebuild has reached; undefined if none is running. */
  readonly remadePosition: number | undefined;
  /** True if the rows are known to lack events, or to be damaged. */
  readonly hasHole?: boolean;
  /** What an operator should know; undefined while all is well. */
  readonly problem?: string | undefined;
}

export type FromHistory =
  | FromTaker
  | { readonly kind: "answer"; readonly id: number; readonly message: Uint8Array; readonly position: number }
  | { readonly kind: "page"; readonly id: number; readonly page: PastPage }
  /** Answer to a member's request: the copy is complete, or this node has no rows to offer. */
  | { readonly kind: "copied"; readonly id: number; readonly isThere: boolean }
  /** Undefined if the rows have nothing of the range, or are about to be replaced. */
  | { readonly kind: "digested"; readonly id: number; readonly digest: EventsDigest | undefined }
  /** Answer to a question that needs damaged rows. */
  | { readonly kind: "damaged"; readonly id: number }
  /** Requests a download of the backup into an empty directory. */
  | { readonly kind: "fetch"; readonly directory: string }
  | { readonly kind: "reached"; readonly id: number }
  | { readonly kind: "repaired"; readonly id: number; readonly isReplaced: boolean }
  | { readonly kind: "progress"; readonly state: RowsState };
