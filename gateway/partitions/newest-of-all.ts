import { headOf, PAGE_ROWS } from "./joins.ts";
import type { Fields, PartitionAnswer, Way } from "./partition-rules.ts";

interface History {
  /** Path of the query, such as `exchange.fills`. */
  readonly path: string;
  /** Name of the list of rows in the reply. */
  readonly list: string;
  /** Name of a row's field with its time, in microseconds. */
  readonly time: string;
  /** Fields of a row that are only right for one partition. */
  readonly without?: readonly string[];
}

/** End of the page before: its last row has this time in this partition, which continues with its own cursor. */
interface Place {
  readonly timeUs: number;
  readonly partition: number;
  /** Cursor of that partition; empty when it has no more rows. */
  readonly cursor: string;
}

/** Rows of one partition, with its last answer. */
interface Page {
  readonly answer: PartitionAnswer;
  readonly rows: readonly Fields[];
  readonly cursor?: string | undefined;
}

interface Row {
  readonly fields: Fields;
  readonly timeUs: number;
  readonly partition: number;
}

/**
 * Makes pages of the events of all partitions, newest first. Rows of the same microsecond are in the order of their
 * partitions, so that each row has one place, and a page continues exactly behind the one before.
 */
export function newestOfAll({ path, list, time, without = [] }: History): Way {
  return async (request) => {
    const { fields } = request;
    const after = placeIn(fields["cursor"]);
    const pageRows = (fields["pageSize"] as number | undefined) ?? PAGE_ROWS;
    const asked = request.partitions.map((partition) => fieldsAfter(after, partition, fields));

    /** Reads on after a short page: the rows that a partition has not reached yet may be newer than those of the others. */
    const pageOf = async (partition: number, rowCount: number): Promise<Page> => {
      const rows: Fields[] = [];
      for (let own = asked[partition - 1]; ;) {
        const answer = await request.query(partition, path, { ...own, pageSize: rowCount - rows.length });
        const reply = request.replyIn(answer);
        if (reply === undefined) return { answer, rows };
        rows.push(...(reply.fields[list] as readonly Fields[]));
        const cursor = reply.fields["cursor"] as string | undefined;
        if (cursor === undefined || rows.length === rowCount) return { answer, rows, cursor };
        own = { ...own, cursor };
      }
    };
    const pages = await Promise.all(request.partitions.map((partition) => pageOf(partition, pageRows)));
    const answers = pages.map(({ answer }) => answer);
    const replies = answers.map((answer) => request.replyIn(answer));
    const refused = replies.indexOf(undefined);
    if (refused >= 0) return answers[refused];

    const all = pages.flatMap((page, at) =>
      page.rows.map((row): Row => ({
        fields: row,
        timeUs: row[time] as number,
        partition: at + 1,
      })),
    );
    const rows = all
      .toSorted((one, other) => other.timeUs - one.timeUs || one.partition - other.partition)
      .slice(0, pageRows);
    const isLast = rows.length === all.length && pages.every((page) => page.cursor === undefined);

    let cursor: string | undefined;
    if (!isLast) {
      // If the last row is in the middle of its partition's page, another query finds the cursor behind it.
      const { timeUs, partition } = rows.at(-1)!;
      const taken = rows.filter((row) => row.partition === partition).length;
      const page = pages[partition - 1];
      const own = taken < page.rows.length ? await pageOf(partition, taken) : page;
      if (request.replyIn(own.answer) === undefined) return own.answer;
      cursor = textOf({ timeUs, partition, cursor: own.cursor ?? "" });
    }
    const [first] = replies;
    const joined = {
      ...headOf(replies.map((reply) => reply!.fields)),
      cursor,
      [list]: rows.map((row) => leaveOut(without, row.fields)),
    };
    return request.reply(first!.message, joined, Math.max(...answers.map(({ position }) => position)));
  };
}

/** Returns the fields of the query for a partition: only rows after that place are needed. */
function fieldsAfter(after: Place | undefined, partition: number, fields: Fields): Fields {
  if (after === undefined) return fields;
  if (partition === after.partition && after.cursor !== "") return { ...fields, cursor: after.cursor };
  const afterUs = partition > after.partition ? after.timeUs + 1 : after.timeUs;
  const toUs = Math.min((fields["toUs"] as number | undefined) ?? Infinity, afterUs);
  return { ...fields, cursor: undefined, toUs };
}

/** Encodes a place as briefly as possible: a cursor has 32 characters. */
function textOf({ timeUs, partition, cursor }: Place): string {
  return `${timeUs.toString(36)}/${partition}/${cursor}`;
}

function placeIn(text: unknown): Place | undefined {
  if (typeof text !== "string" || text === "") return undefined;
  const [, time, partition, cursor] = /^([0-9a-z]+)\/(\d+)\/(.*)$/.exec(text) ?? [];
  // The partitions refuse a text that is no cursor.
  if (time === undefined) return { timeUs: 0, partition: 1, cursor: text };
  return { timeUs: parseInt(time, 36), partition: Number(partition), cursor: cursor! };
}

function leaveOut(names: readonly string[], fields: Fields): Fields {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => !names.includes(name)));
}
