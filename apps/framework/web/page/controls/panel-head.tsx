import type { ComponentChildren, JSX } from "preact";

interface PanelHeadProps {
  readonly title: string;
  /** Text beside the title. */
  readonly note?: string;
  /** Controls beside the title. */
  readonly children?: ComponentChildren;
}

export function PanelHead({ title, note, children }: PanelHeadProps): JSX.Element {
  return (
    <div class="panel-head">
      <h2>{title}</h2>
      {note !== undefined && <span>{note}</span>}
      {children}
    </div>
  );
}
