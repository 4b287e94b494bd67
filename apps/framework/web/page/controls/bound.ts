import type { Signal } from "@preact/signals";

/** Returns the props with which a text field keeps its input in a signal. */
export function typedInto(text: Signal<string>): {
  readonly value: string;
  readonly onInput: (value: string) => void;
} {
  return { value: text.value, onInput: (value) => void (text.value = value) };
}

/** Returns the props with which a control keeps its choice in a signal. */
export function chosenInto<Value>(choice: Signal<Value>): {
  readonly value: Value;
  readonly onChange: (value: Value) => void;
} {
  return { value: choice.value, onChange: (value) => void (choice.value = value) };
}

/** Returns the handler of a form whose submission acts in this page, instead of loading another one. */
export function submitted(act: () => void): (event: Event) => void {
  return (event) => {
    event.preventDefault();
    act();
  };
}
