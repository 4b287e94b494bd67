import type { JSX } from "preact";

interface ColumnHeadsProps {
  readonly names: readonly string[];
  /** Names of the last columns, which only screen readers get. */
  readonly spoken?: readonly string[];
  /** True for an empty table: only screen readers get any name. */
  readonly isEmpty?: boolean;
}

export function ColumnHeads({ names, spoken = [], isEmpty = false }: ColumnHeadsProps): JSX.Element {
  return (
    <thead class={isEmpty ? "spoken" : ""}>
      <tr>
        {[...names, ...spoken].map((name, at) => (
          <th key={name} scope="col">
            {at < names.length ? name : <span class="spoken">{name}</span>}
          </th>
        ))}
      </tr>
    </thead>
  );
}
