import { runApplication } from "lockstep";
import { application } from "./auction-house.ts";

await runApplication(application);
