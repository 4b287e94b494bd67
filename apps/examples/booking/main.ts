import { runApplication } from "lockstep";
import { application } from "./booking.ts";

await runApplication(application);
