import { effect } from "@preact/signals";
import { render } from "preact";
import "./look/base.css";
import "./look/controls.css";
import { followActivity } from "./cluster/activity.ts";
import { clusterScreen } from "./cluster/screen.ts";
import { effectsScreen, keysScreen, rejectionsScreen } from "./operator/screens.ts";
import { untilNodeAnswers } from "./session/kept-copy.ts";
import { keepTrying } from "./session/keep-trying.ts";
import { loadReferenceData } from "./session/reference-data.ts";
import { begin, client, isOnline } from "./session/session.ts";
import { features } from "./shell/features.ts";
import { openScreens, Shell } from "./shell/shell.tsx";

// The node puts the scripts of the application's features before this one, so they have all been added by now.

effect(() => {
  const from = client.value;
  if (isOnline.value && from !== undefined) void keepTrying(from, () => loadReferenceData(from));
});
followActivity();
for (const { start } of features) start?.();
openScreens([
  ...features.flatMap(({ screens }) => screens),
  clusterScreen,
  rejectionsScreen,
  effectsScreen,
  keysScreen,
]);
render(<Shell />, document.body);
void untilNodeAnswers().then(begin);
