import { BaseSequencer, type TestSpecification } from "vitest/node";

/** Short files that take minutes. In a fresh clone, Vitest knows no durations and would start them last. */
const LONG =
  /\/(forks|projects|installation|load-balancers|chart|plays|released-data|create|released-upgrade|history-import|jetstream|route-fuzz|loads|moved-show|sql-day|trade|partitions|regular-expressions|dev-loop)\./;

/** Starts the longest files first, so that all workers have work until the end. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => (LONG.test(moduleId) ? 0 : 1);
    return (await super.sort(files)).toSorted((one, other) => rank(one) - rank(other));
  }
}
