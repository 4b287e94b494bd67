import { render } from "preact";
import "./look/base.css";
import "./look/controls.css";
import { followActivity } from "./cluster/activity.ts";
import { clusterScreen } from "./cluster/screen.ts";
import { effectsScreen } from "./operator/screens.ts";
import { loadContract } from "./contract/contract.ts";
import { ContractScreen } from "./contract/contract-screen.tsx";
import { begin } from "./session/session.ts";
import { openScreens, Shell } from "./shell/shell.tsx";

followActivity();
openScreens([
  { name: "contract", title: "Commands and events", order: 10, component: ContractScreen },
  clusterScreen,
  effectsScreen,
]);
render(<Shell />, document.body);
void begin();
void loadContract();
