import fc from "fast-check";

// Vitest loads this file before each test file. A fixed seed gives every run the same cases; a test's own seed wins.
fc.configureGlobal({ seed: Number(process.env["PROPERTY_SEED"] ?? 1) });
