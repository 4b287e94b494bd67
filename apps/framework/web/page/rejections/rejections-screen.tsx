import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { PanelHead } from "../controls/panel-head.tsx";
import { showingFailure } from "../session/failed-loads.ts";
import { entryText } from "../time-machine/field-text.ts";
import { loadPastViews } from "../time-machine/past-view.ts";
import { RejectionList } from "./rejection-list.tsx";

/** Screen on which an operator finds anybody's rejected commands. */
export function RejectionsScreen(): JSX.Element {
  // They know the units of prices and quantities.
  useEffect(() => void showingFailure("the units of the requests", loadPastViews()), []);
  return (
    <main class="rejections-screen panel" tabIndex={0}>
      <h1 class="spoken">Rejections</h1>
      <PanelHead title="Rejected commands" />
      <RejectionList describe={describe} />
    </main>
  );
}

/** Leaves out the fields that have a column. */
function describe(fields: Readonly<Record<string, unknown>>): string {
  const others = Object.entries(fields).filter(([name]) => !/^accountId$|^client\w*Id$/.test(name));
  return entryText(Object.fromEntries(others), fields);
}
