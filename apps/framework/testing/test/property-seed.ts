import * as fc from "fast-check";
import { TEST_SEED } from "../seed.ts";

// Vitest loads this file before each test file. A fixed seed gives every run the same cases; a test's own seed wins.
fc.configureGlobal({ seed: TEST_SEED });
