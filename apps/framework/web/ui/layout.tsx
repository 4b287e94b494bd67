import type { ComponentChildren, JSX } from "preact";

/** A titled section of a screen. */
export function Panel(props: { readonly title: string; readonly children?: ComponentChildren }): JSX.Element {
  return (
    <section class="ui-panel" aria-label={props.title}>
      <h2>{props.title}</h2>
      {props.children}
    </section>
  );
}

/** Values by their labels. */
export function Facts(props: { readonly values: Readonly<Record<string, ComponentChildren>> }): JSX.Element {
  return (
    <dl class="ui-facts">
      {Object.entries(props.values).map(([label, value]) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

export function Table<Row>(props: {
  /** Undefined while they load. */
  readonly rows: readonly Row[] | undefined;
  /** Cells by their headings. */
  readonly columns: Readonly<Record<string, (row: Row) => ComponentChildren>>;
  /** Identifies a row. Rows with controls need it, or input passes to another row when the list changes. */
  readonly keyOf?: (row: Row) => string | number;
  /** Shown instead of an empty table. */
  readonly empty: string;
}): JSX.Element {
  const { rows, keyOf, empty } = props;
  if (rows === undefined || rows.length === 0) return <p class="dim">{rows === undefined ? "…" : empty}</p>;
  const columns = Object.entries(props.columns);
  return (
    <div class="ui-table scroll" tabIndex={0}>
      <table>
        <thead>
          <tr>
            {columns.map(([heading]) => (
              <th key={heading} scope="col">
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, at) => (
            <tr key={keyOf?.(row) ?? at}>
              {columns.map(([heading, cell]) => (
                <td key={heading}>{cell(row)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
