import { expect, test } from "vitest";
import { newestOfAll } from "../partitions/newest-of-all.ts";
import type { Fields } from "../partitions/partition-rules.ts";
import type { SpreadRequest } from "../partitions/spread-request.ts";

const UNWANTED = -1;
/** Times of each partition's events, the newest first. One answer reads two of them. */
const EVENTS = [
  [UNWANTED, UNWANTED, UNWANTED, UNWANTED, 90, UNWANTED, UNWANTED, 60, UNWANTED, UNWANTED, UNWANTED],
  [UNWANTED, UNWANTED, 80, 70, UNWANTED, UNWANTED, UNWANTED, 10],
];

function query(partition: number, _path: string, { cursor, toUs = Infinity, pageSize }: Fields): Fields {
  const times = EVENTS[partition - 1]!;
  const rows: Fields[] = [];
  let at = Number(cursor ?? 0);
  for (const end = Math.min(at + 2, times.length); at < end && rows.length !== pageSize; at++) {
    if (times[at] !== UNWANTED && times[at]! < Number(toUs)) rows.push({ time: times[at] });
  }
  return at === times.length ? { rows } : { rows, cursor: `${at}` };
}

test.each([1, 2, 3, 100])(
  "pages of %i rows lack none, if partitions answer with short or empty ones",
  async (pageSize) => {
    const way = newestOfAll({ path: "any.rows", list: "rows", time: "time" });
    const replyIn = (fields: Fields): object => ({ fields });
    const reply = (_message: unknown, joined: Fields): Fields => joined;
    const seen: Fields[] = [];
    let cursor: unknown;
    do {
      const request = { fields: { pageSize, cursor }, partitions: [1, 2], query, replyIn, reply };
      const page = (await way(request as unknown as SpreadRequest)) as unknown as Fields;
      seen.push(...(page["rows"] as Fields[]));
      cursor = page["cursor"];
    } while (cursor !== undefined);
    expect(seen.map(({ time }) => time)).toEqual([90, 80, 70, 60, 10]);
  },
);
