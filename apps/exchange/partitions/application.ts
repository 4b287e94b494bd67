import type { Application } from "@lockstep/host/application";
import { partitionOf } from "./partition-application.ts";
import { whole } from "./whole-application.ts";

/** Application of each partition's nodes. */
export const application: Application = partitionOf(whole, import.meta.url);
