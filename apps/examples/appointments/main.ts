import { runApplication } from "@lockstep/host/run-application";
import { application } from "./appointments.ts";

await runApplication(application);
