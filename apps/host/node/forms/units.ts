// Only `application.ts` and `feature.ts` still import this path. It goes when they import `notation/unit.ts`.
export type { Unit, WordingUnit } from "../notation/unit.ts";
