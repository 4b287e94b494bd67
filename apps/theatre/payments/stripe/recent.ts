const ENTRIES_MAX = 10_000;

/** Puts an entry behind all others, and removes the oldest one when there are too many. */
export function remember<Value>(entries: Map<string, Value>, key: string, value: Value): void {
  entries.delete(key);
  entries.set(key, value);
  if (entries.size > ENTRIES_MAX) entries.delete(entries.keys().next().value!);
}
