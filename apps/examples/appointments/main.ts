import { runApplication } from "lockstep";
import { application } from "./appointments.ts";

await runApplication(application);
