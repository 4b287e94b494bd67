import type { JSX } from "preact";

interface TextAreaProps {
  readonly label: string;
  readonly value: string;
  readonly rows: number;
  readonly onInput: (value: string) => void;
}

/** A labelled field for several lines. */
export function TextArea({ label, value, rows, onInput }: TextAreaProps): JSX.Element {
  return (
    <label class="text-area">
      <span>{label}</span>
      <textarea
        rows={rows}
        value={value}
        spellcheck={false}
        onInput={({ currentTarget }) => onInput(currentTarget.value)}
      />
    </label>
  );
}
