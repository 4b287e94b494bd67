import { runApplication } from "@lockstep/host/run-application";
import { application } from "./spinner.mjs";

await runApplication(application);
