import type { JSX } from "preact";

interface ChoiceProps<Value extends string | number> {
  readonly label: string;
  readonly options: readonly (readonly [value: Value, text: string])[];
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}

interface PlainChoiceProps<Value extends string | number> extends Omit<ChoiceProps<Value>, "label"> {
  /** Undefined if a label stands beside the list. */
  readonly label: string | undefined;
  readonly class?: string;
  readonly disabled?: boolean;
}

/** A list that opens, for one choice of many. */
export function Choice<Value extends string | number>(props: ChoiceProps<Value>): JSX.Element {
  return (
    <label class="field">
      <span>{props.label}</span>
      <PlainChoice {...props} label={undefined} class="" />
      <span aria-hidden="true" class="dim">
        ▾
      </span>
    </label>
  );
}

/** The list alone: its label is only read aloud. */
export function PlainChoice<Value extends string | number>(props: PlainChoiceProps<Value>): JSX.Element {
  const { label, options, onChange, class: look = "plain-select", ...others } = props;
  return (
    <select
      {...others}
      aria-label={label}
      class={look}
      onChange={({ currentTarget }) => onChange(options[currentTarget.selectedIndex]![0])}
    >
      {options.map(([each, text]) => (
        <option key={each} value={each}>
          {text}
        </option>
      ))}
    </select>
  );
}
