import type { Application } from "@lockstep/host/application";
import { fromProducts, largestApplication } from "../products.ts";
import type { Fuzzing } from "./target.ts";

/** Application whose messages are fuzzed. */
export const application: Application = await largestApplication();

export const fuzzings: readonly Fuzzing[] = await fromProducts<Fuzzing>("testing/fuzz/index", "fuzzing");
