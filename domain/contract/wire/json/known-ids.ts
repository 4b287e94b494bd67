import type { Context } from "../../context.ts";
import type { History, Table } from "../../projection.ts";

/**
 * Ids that exist, such as those of markets. A query that names another id is rejected, instead of returning
 * no rows.
 */
export class KnownIds {
  private readonly history: History;
  private readonly ids: Table<object>;

  /** @param name name of the table */
  constructor(history: History, name: string) {
    this.history = history;
    this.ids = history.table(name);
  }

  add(id: number): void {
    this.ids.set([id], {});
  }

  /**
   * Rejects a query that names an unknown id. A history without its beginning accepts every id, because it
   * cannot know all of them.
   * @param rejection code of the rejection, whose value is the id
   * @returns true if the query may go on
   */
  check(id: number, rejection: number, context: Context): boolean {
    for (const _known of this.ids.range({ from: [id], to: [id + 1] })) return true;
    if (this.history.completeSinceUs > 0) return true;
    context.reject(rejection, id);
    return false;
  }
}
