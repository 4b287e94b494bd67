import { runApplication } from "@lockstep/host/index";
import { application } from "./tally.mjs";

await runApplication(application);
