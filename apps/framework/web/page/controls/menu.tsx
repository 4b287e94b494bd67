import { useSignal } from "@preact/signals";
import type { ComponentChildren, JSX } from "preact";

interface MenuProps {
  /** Name by which a button opens the menu, as its `popovertarget`. */
  readonly id: string;
  readonly children: ComponentChildren;
}

/** Menu whose content is made when the user opens it. */
export function Menu({ id, children }: MenuProps): JSX.Element {
  const isOpen = useSignal(false);
  return (
    <div
      id={id}
      popover="auto"
      class="settings"
      onToggle={({ newState }) => (isOpen.value = newState === "open")}
    >
      {isOpen.value && children}
    </div>
  );
}
