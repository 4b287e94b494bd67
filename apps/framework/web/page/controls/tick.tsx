import type { Signal } from "@preact/signals";
import type { JSX } from "preact";

interface TickProps {
  readonly label: string;
  readonly value: Signal<boolean>;
}

/** A labelled check box. */
export function Tick({ label, value }: TickProps): JSX.Element {
  return (
    <label class="check">
      <input
        type="checkbox"
        checked={value.value}
        onChange={({ currentTarget }) => (value.value = currentTarget.checked)}
      />
      {label}
    </label>
  );
}
