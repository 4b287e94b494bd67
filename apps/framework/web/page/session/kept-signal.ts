import { type Signal, signal } from "@preact/signals";

/**
 * Creates a signal whose value stays in this browser, and is the same in all of its tabs.
 *
 * @param name unique name
 */
export function keptSignal<Value>(name: string, initial: Value): Signal<Value> {
  const key = `lockstep.${name}`;
  const read = (text: string | null): Value => {
    try {
      return text === null ? initial : (JSON.parse(text) as Value);
    } catch {
      return initial; // The stored text is damaged, and the next change replaces it.
    }
  };
  const kept = signal(read(localStorage.getItem(key)));
  let isFirst = true;
  kept.subscribe((value) => {
    if (!isFirst) localStorage.setItem(key, JSON.stringify(value));
    isFirst = false;
  });
  addEventListener("storage", (event) => {
    if (event.key === key) kept.value = read(event.newValue);
  });
  return kept;
}
