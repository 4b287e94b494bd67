import { accountId, isOperator } from "@lockstep/web/page/session/reference-data.ts";
import { addFeature, type Screen } from "@lockstep/web/page/shell/features.ts";
import { isOpen, isOpenToUs } from "@lockstep/web/page/shell/shell.tsx";
import type { ComponentType, JSX } from "preact";
import { useErrorBoundary, useState } from "preact/hooks";

interface Addition {
  readonly title: string;
  /** Roles that see it, such as `operator`; one is enough. This only hides it: the cluster decides on each request. */
  readonly roles?: readonly string[];
  readonly component: ComponentType;
}

export interface ScreenDefinition extends Addition {
  /** Name after the `#` of the address. */
  readonly name: string;
}

export interface PanelDefinition extends Addition {
  /** Name of the screen that shows it, such as `trade`. */
  readonly screen: string;
}

/** Adds a screen to the navigation. Call it at the top level of the file. */
export function addScreen(screen: ScreenDefinition): void {
  const component = (): JSX.Element => (
    <main class="ui-screen scroll">
      <h1>{screen.title}</h1>
      <Contained component={screen.component} />
    </main>
  );
  screens.push({ ...screen, component, order: ORDER, isForStaff: screen.roles !== undefined });
}

/** Adds a collapsible panel to the bottom of a screen. Call it at the top level of the file. */
export function addPanel(panel: PanelDefinition): void {
  panels.push(panel);
}

/** After the products' screens, and before the cluster's. */
const ORDER = 29;
const screens: Screen[] = [];
const panels: PanelDefinition[] = [];

addFeature({ name: "ui", screens, Footer: Panels });

function Panels(): JSX.Element {
  const shown = panels.filter((panel) => isOpen(panel.screen) && isOpenToUs(panel));
  return (
    <aside class="ui-dock scroll" aria-label="Panels" hidden={shown.length === 0}>
      {shown.map((panel) => (
        <DockedPanel key={panels.indexOf(panel)} {...panel} />
      ))}
    </aside>
  );
}

function DockedPanel({ title, component }: PanelDefinition): JSX.Element {
  // On a phone, an open panel would cover half of the screen.
  const [isExpanded, setExpanded] = useState(() => matchMedia("(min-width: 761px)").matches);
  return (
    <details aria-label={title} open={isExpanded} onToggle={(event) => setExpanded(event.currentTarget.open)}>
      <summary>{title}</summary>
      <div>{isExpanded && <Contained component={component} />}</div>
    </details>
  );
}

/** Keeps a component's exception from breaking the screen around it, and one account's input from reaching the next. */
function Contained({ component: Component }: Pick<Addition, "component">): JSX.Element | null {
  const [error] = useErrorBoundary(reportError) as [Error | undefined, unknown];
  const isLoaded = isOperator.value !== undefined;
  if (error === undefined) return isLoaded ? <Component key={accountId.value} /> : null;
  return (
    <p class="complaint" role="alert">
      This part of the page failed: {error.message}
    </p>
  );
}
