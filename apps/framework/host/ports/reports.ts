import type { FieldDefinition } from "@lockstep/domain/contract/contract";
import type { Unit } from "../node/notation/unit.ts";

export type ReportsLoader = () => Promise<Reports>;

/** What a feature adds to the tables that `--publish postgres://…` derives from its events. */
export interface Reports {
  readonly views: readonly Report[];
  /** Rows for views of other features, as `SELECT`s by the view's name. A feature with `statementLines` adds to `statement_lines`. */
  readonly moreRows?: Readonly<Record<string, string>>;
  /** The indexed column of each table that the views look rows up in. */
  readonly indexes?: Readonly<Record<string, string>>;
  /** They take the place of the application's units of the same names. */
  readonly units?: readonly TableUnit[];
  /**
   * Returns the columns of a field in place of the derived ones; none to leave it out.
   *
   * @param event such as `exchange.OrderFilled`
   */
  columnsOf?(event: string, field: string, definition: FieldDefinition): readonly OwnColumn[] | undefined;
}

/** A list of the whole venue: a view in PostgreSQL, and a table of `lockstep export`. Both have the same rows. */
export interface Report {
  /** `statement_lines` */
  readonly name: string;
  readonly doc: string;
  /** Add new ones at the end: PostgreSQL changes a view that users' own views depend on in no other way. */
  readonly columns: readonly string[];
  /** Comments of the columns whose names do not say enough. */
  readonly columnDocs: Readonly<Record<string, string>>;
  /** `SELECT` of these columns, in their order, from the tables of the events. */
  readonly sql: string;
  /** Reads the rows of a period from a cluster's history. Decimals and times are texts. */
  rows(source: ReportSource): AsyncIterable<ReportRow>;
}

export type ReportRow = Readonly<Record<string, unknown>>;

/** Sends a query, such as `exchange.market`. @returns undefined if the cluster does not know its subject */
export type Lookup = <Reply>(query: string, fields: object) => Promise<Reply | undefined>;

export interface ReportSource {
  /** Microseconds since 1970: `fromUs` is inclusive, and `toUs` exclusive. */
  readonly period: { readonly fromUs: number; readonly toUs: number };
  readonly lookUp: Lookup;
  /** Reads the list of a query, page by page. @throws Problem if the history lacks a part of the period */
  list<Row>(query: string, fields?: object): AsyncIterable<Row>;
}

/** A unit whose instruments are found by id, also long after they were removed. */
export interface TableUnit<Instrument = unknown> extends Pick<Unit<Instrument>, "name" | "formOf"> {
  find(lookUp: Lookup, id: number): Promise<Instrument | undefined>;
}

export type SqlType = "bigint" | "boolean" | "jsonb" | "numeric" | "text" | "timestamp with time zone";

export interface OwnColumn {
  readonly name: string;
  readonly type: SqlType;
  readonly doc: string;
  /** @param event the event, or the entry of its list, in JSON */
  read(event: ReportRow): unknown;
}
