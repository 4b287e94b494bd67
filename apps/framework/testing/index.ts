// The entry point `lockstep/testing`.
export { Random } from "./drawing/random.ts";
export { drawTable } from "./drawing/table-drawing.ts";
export { type ScenarioOf, type ScenarioOptions, testKit } from "./test-kit.ts";
