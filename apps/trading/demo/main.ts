import { connectBots } from "@lockstep/host/features/demo/bots";
import { startTraders } from "./traders.ts";

/** Keeps the demo's lively markets moving. `npm start` runs it in a thread beside the nodes. */
const { client, chance } = connectBots();
await startTraders(client, chance);
