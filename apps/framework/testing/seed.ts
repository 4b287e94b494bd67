/** Seed of this run of the tests: it chooses the cases of property tests, and each cluster's first leader. */
export const TEST_SEED: number = Number(process.env["PROPERTY_SEED"] ?? 1);
