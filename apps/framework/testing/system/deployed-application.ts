import type { Application } from "@lockstep/host/application";
import { deployed } from "./deployed-applications.ts";

/** Node evaluates this module once for each query in its URL, which is an application's number. */
export const application: Application = deployed[Number(new URL(import.meta.url).search.slice(1))];
