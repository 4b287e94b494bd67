import { runApplication } from "@lockstep/host/run-application";
import { application } from "./caller.ts";

await runApplication(application);
