import { useSignal } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";

interface FoldProps {
  readonly title: string;
  readonly children: ComponentChildren;
}

/** Part of a panel that is made when the user opens it. */
export function Fold({ title, children }: FoldProps): JSX.Element {
  const isOpen = useSignal(false);
  return (
    <details class="fold" onToggle={({ currentTarget }) => (isOpen.value = currentTarget.open)}>
      <summary>{title}</summary>
      {isOpen.value && <div class="form-column">{children}</div>}
    </details>
  );
}
