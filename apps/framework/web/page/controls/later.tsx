import { type Signal, signal } from "@preact/signals";
import type { ComponentType, FunctionComponent } from "preact";
import { showingFailure } from "../session/failed-loads.ts";

/** Makes a component of a part that the page loads after the rest. Its place is empty until then. */
export function later<Props extends object>(part: Promise<ComponentType<Props>>): FunctionComponent<Props> {
  const loaded: Signal<{ readonly Part: ComponentType<Props> } | undefined> = signal();
  void showingFailure("the page’s code", part).then((Part) => (loaded.value = Part && { Part }));
  return (props) => {
    const { Part } = loaded.value ?? {};
    return Part === undefined ? null : <Part {...props} />;
  };
}
