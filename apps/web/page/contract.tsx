import { render } from "preact";
import "./look/base.css";
import "./look/controls.css";
import { followActivity } from "./cluster/activity.ts";
import { clusterScreen } from "./cluster/screen.ts";
import { effectsScreen } from "./operator/screens.ts";
import { loadContract } from "./contract/contract.ts";
import { ContractScreen } from "./contract/contract-screen.tsx";
import { followEvents } from "./contract/event-log.tsx";
import { begin } from "./session/session.ts";
import { openScreens, Shell } from "./shell/shell.tsx";

followActivity();
followEvents();
openScreens([
  { name: "contract", title: "Commands and events", order: 10, component: ContractScreen },
  clusterScreen,
  effectsScreen,
]);
render(<Shell />, document.body);
void begin();
void loadContract();
