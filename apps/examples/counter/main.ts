import { runApplication } from "lockstep";
import { application } from "./counter.ts";

await runApplication(application);
