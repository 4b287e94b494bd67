/** A value that is usually at hand. Unlike `await`, the functions here then continue in the same call. */
export type Awaitable<Value> = Value | Promise<Value>;

export function andThen<Value, Result>(
  value: Awaitable<Value>,
  next: (value: Value) => Awaitable<Result>,
): Awaitable<Result> {
  return value instanceof Promise ? value.then(next) : next(value);
}

/** Maps items side by side. An error becomes a rejection, so that none of the other promises is left unhandled. */
export function mapAll<Item, Result>(
  items: readonly Item[],
  map: (item: Item, at: number) => Awaitable<Result>,
): Awaitable<Result[]> {
  const results: Awaitable<Result>[] = [];
  let isPending = false;
  for (let at = 0; at < items.length; at++) {
    try {
      results.push(map(items[at], at));
    } catch (error) {
      results.push(Promise.reject(error as Error));
    }
    isPending ||= results[at] instanceof Promise;
  }
  return isPending ? Promise.all(results) : (results as Result[]);
}
