import { runApplication } from "lockstep";
import { application } from "./wallet.ts";

await runApplication(application);
