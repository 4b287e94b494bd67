import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { PlainChoice } from "../controls/choice.tsx";
import { moment } from "./moment.ts";
import { chosenSubject, commandSubject, pastViews, shownSubject } from "./past-view.ts";

/** The chosen entity as it was at the selected position, drawn by its feature. */
export function PastState(): JSX.Element {
  const [current, views] = [moment.value, pastViews.value];
  useEffect(() => {
    for (const { loadChoices } of views) void loadChoices?.();
  }, []);
  useEffect(() => {
    for (const { kind, idField } of views) {
      const id = idField && current?.command.fields[idField];
      if (typeof id === "number") commandSubject.value = { kind, id };
    }
  }, [current]);
  const { kind, id } = shownSubject.value;
  const choose = (value: string): void => {
    const [chosen = "", number] = value.split(" ");
    chosenSubject.value = { kind: chosen, id: Number(number) };
  };
  const State = views.find((view) => view.kind === kind)?.State;
  return (
    <section class="panel past-state" aria-label="State at this position">
      <div class="panel-head">
        <PlainChoice
          class="plain-select strong"
          label="View"
          options={views.flatMap((view) =>
            view.choices.value.map((choice) => [`${view.kind} ${choice.id}`, choice.label] as const),
          )}
          value={`${kind} ${id}`}
          onChange={choose}
        />
        <span class="wide-only">after this command</span>
      </div>
      {current === undefined ? (
        <p class="empty">Replaying the log…</p>
      ) : (
        State && <State id={id} position={current.position} />
      )}
    </section>
  );
}
