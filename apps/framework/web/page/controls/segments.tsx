import type { JSX } from "preact";

interface SegmentsProps<Value extends string | number> {
  /** Screen readers announce it before the choice. */
  readonly label: string;
  readonly options: readonly (readonly [value: Value, text: string])[];
  readonly value: Value;
  readonly onChange: (value: Value) => void;
  /** Colour of the selected option. */
  readonly tone?: string;
  /** Shows the options as plain text, without a bar. */
  readonly plain?: boolean;
}

/** Lists options by their values: `{ buy: "Buy", sell: "Sell" }`. */
export const optionsOf = <Value extends string>(
  texts: Readonly<Record<Value, string>>,
): (readonly [Value, string])[] => Object.entries(texts) as [Value, string][];

/** A radio group that shows all of its few options; the arrow keys select. */
export function Segments<Value extends string | number>(props: SegmentsProps<Value>): JSX.Element {
  const { label, options, value, onChange, tone = "", plain = false } = props;
  const move = (event: KeyboardEvent): void => {
    const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const at = options.findIndex(([each]) => each === value);
    const next = (at + step + options.length) % options.length;
    onChange(options[next]![0]);
    (event.currentTarget as HTMLElement).querySelectorAll("button")[next]!.focus();
  };
  return (
    <div class={plain ? "plain-segments" : "segments"} role="radiogroup" aria-label={label} onKeyDown={move}>
      {options.map(([each, text]) => (
        <button
          key={each}
          type="button"
          role="radio"
          aria-checked={each === value}
          tabIndex={each === value ? 0 : -1}
          class={`${plain ? "link-button" : ""} ${each === value ? tone : ""}`}
          onClick={() => onChange(each)}
        >
          {text}
        </button>
      ))}
    </div>
  );
}
