/**
 * A row of a table, as rules read and change it. A view copies nothing, so all views of a row agree: compare their ids.
 * To refer to the row in a later command, keep its id.
 *
 * Invariant: a view never reads or writes another row. Once its table has forgotten the row, its fields throw an
 * `InvariantError`.
 */
export abstract class View {
  abstract readonly id: number;

  abstract get isForgotten(): boolean;

  /** Describes the row in one line, after its kind and id. */
  protected abstract summarize(): string;

  /** Lists its fields, with enums by name. */
  protected abstract listFields(): object;

  toString(): string {
    return `${this.constructor.name} ${this.id}: ${this.isForgotten ? "forgotten" : this.summarize()}`;
  }

  toJSON(): object {
    return { id: this.id, ...(this.isForgotten ? { isForgotten: true } : this.listFields()) };
  }
}

export function nameOf(values: Readonly<Record<string, number>>, value: number): string | undefined {
  return Object.keys(values).find((name) => values[name] === value);
}

// Fields are getters, which debuggers and `console.log` do not evaluate unless asked.
Object.defineProperties(View.prototype, {
  // V8's inspector does evaluate a getter without a script, such as a proxy.
  summary: { get: new Proxy(summary, {}) },
  [Symbol.for("debug.description")]: { value: summary },
  [Symbol.for("debug.properties")]: { value: properties },
  [Symbol.for("nodejs.util.inspect.custom")]: { value: properties },
});

function summary(this: View): string {
  return this.toString();
}

function properties(this: View): object {
  return this.toJSON();
}
