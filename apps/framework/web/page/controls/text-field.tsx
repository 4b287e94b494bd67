import type { JSX } from "preact";
import { useId } from "preact/hooks";

interface TextFieldProps {
  readonly label: string;
  readonly value: string;
  readonly onInput: (value: string) => void;
  /** Text behind the input, such as a currency. */
  readonly unit?: string;
  /** Description of a mistake in the value. */
  readonly complaint?: string | undefined;
  readonly type?: "text" | "password" | "date" | "datetime-local";
  readonly inputMode?: "decimal" | "text";
  readonly autoComplete?: string;
  /** Explains an empty field. */
  readonly placeholder?: string;
  /** Called for the arrow keys with 1 for up and −1 for down, or ten times as much with Shift. */
  readonly onStep?: (steps: number) => void;
}

/** A labelled field. A complaint appears below it, and screen readers announce both together. */
export function TextField(props: TextFieldProps): JSX.Element {
  const {
    label,
    value,
    onInput,
    unit,
    complaint,
    type = "text",
    inputMode = "text",
    autoComplete = "off",
    placeholder = "",
    onStep,
  } = props;
  const id = useId();
  // A placeholder such as "no limit" is no amount of the unit.
  const hasUnit = unit !== undefined && (value !== "" || placeholder === "" || /\d$/.test(placeholder));
  const step = (event: KeyboardEvent): void => {
    const direction = { ArrowUp: 1, ArrowDown: -1 }[event.key];
    if (onStep === undefined || direction === undefined) return;
    event.preventDefault();
    onStep(direction * (event.shiftKey ? 10 : 1));
  };
  return (
    <div>
      <label class="field" data-wrong={complaint !== undefined}>
        <span>{label}</span>
        <input
          type={type as "text"}
          inputMode={inputMode}
          value={value}
          placeholder={placeholder}
          autoComplete={autoComplete}
          spellcheck={false}
          aria-invalid={complaint !== undefined}
          aria-describedby={complaint === undefined ? undefined : id}
          onFocus={({ currentTarget }) => currentTarget.select()}
          onKeyDown={step}
          onInput={(event) => onInput(event.currentTarget.value)}
        />
        {hasUnit && <span class="dim">{unit}</span>}
      </label>
      {complaint !== undefined && (
        <p id={id} class="complaint">
          {complaint}
        </p>
      )}
    </div>
  );
}
