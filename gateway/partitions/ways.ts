import { headOf, PAGE_ROWS } from "./joins.ts";
import type { Fields, Join, PartitionAnswer, Way } from "./partition-rules.ts";
import type { SpreadRequest } from "./spread-request.ts";

/** Time after which a silent partition no longer delays the others. */
const PARTITION_TIMEOUT_MS = 1_000;

export const inFirst: Way = (request) => request.send(1);

/**
 * Sends the request to every partition, and makes one reply of theirs. The partitions apply it independently: at no
 * moment is it certain that all have.
 */
export function inAll(join: Join): Way {
  return async (request) => joined(request, await request.sendToAll(), join);
}

/**
 * Sends a query whose answer is the same for every caller and seldom changes, such as the markets, to all partitions.
 * If a partition does not answer, its last reply is used, so that the others stay usable.
 */
export function inAllAsLastKnown(join: Join): Way {
  const known = new Map<number, PartitionAnswer>();
  return async (request) => {
    const askOne = async (partition: number): Promise<PartitionAnswer> => {
      const asked = request.send(partition).then((answer) => {
        if (request.replyIn(answer) === undefined) return known.get(partition) ?? answer;
        known.set(partition, answer);
        return answer;
      });
      const last = known.get(partition);
      return last === undefined
        ? asked
        : Promise.race([asked, waitFor(PARTITION_TIMEOUT_MS).then(() => last)]);
    };
    return joined(request, await Promise.all(request.partitions.map(askOne)), join);
  };
}

export function waitFor(durationMs: number = PARTITION_TIMEOUT_MS): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, durationMs).unref());
}

/**
 * Sends the request to the partition that answers a query with the same fields.
 *
 * @param path path of the query, such as `exchange.order`
 * @param names fields of the request that the query takes
 */
export function whereKnown(path: string, names: readonly string[]): Way {
  return async (request) => {
    const fields = Object.fromEntries(names.map((name) => [name, request.fields[name]]));
    const answers = await request.queryAll(path, fields);
    const known = request.partitions.filter((_, at) => request.replyIn(answers[at]) !== undefined);
    if (known.length > 1) {
      return request.refuse(`partitions ${known.join(" and ")} both know it: name it by the exchange's id`);
    }
    return known.length === 0 ? inUnknown(request, answers) : request.send(known[0]);
  };
}

/**
 * Answers a request for something that no partition has any more. A command may repeat the one that has removed it, and only
 * the partition that applied that one has its reply.
 *
 * @param searched answers of the partitions to the search
 */
export async function inUnknown(
  request: SpreadRequest,
  searched: readonly PartitionAnswer[],
): Promise<PartitionAnswer> {
  const silence = request.silenceIn(searched);
  if (silence !== undefined) return silence;
  const answers = await request.sendToAll();
  return answers.find((answer) => request.replyIn(answer) !== undefined) ?? request.failureIn(answers)!;
}

/** Refuses requests whose ids or figures have a meaning only within one log, unless there is only one. */
export function inOnlyOne(reason: string): Way {
  return (request) => (request.partitions.length === 1 ? inFirst : inNone(reason))(request);
}

/** Pages through the rows of one partition after the other. A cursor is a partition's number, and its own cursor. */
export function inTurn(path: string, list: string): Way {
  return async (request) => {
    const { fields, partitions } = request;
    const given = fields["cursor"] as string | undefined;
    // The partitions refuse a text that is no cursor.
    const [, first = "1", own = given] = /^([1-9]|10)\/(.*)$/.exec(given ?? "") ?? [];
    const pageRows = (fields["pageSize"] as number | undefined) ?? PAGE_ROWS;
    const replies: Fields[] = [];
    const rows: Fields[] = [];
    for (
      let partition = Math.min(Number(first), partitions.length), cursor = own || undefined;
      ;
      partition++, cursor = undefined
    ) {
      const answer = await request.query(partition, path, {
        ...fields,
        cursor,
        pageSize: pageRows - rows.length,
      });
      const reply = request.replyIn(answer);
      if (reply === undefined) return answer;
      replies.push(reply.fields);
      rows.push(...(reply.fields[list] as readonly Fields[]));
      const more = reply.fields["cursor"] as string | undefined;
      const isLast = partition === partitions.length;
      if (more === undefined && !isLast && rows.length < pageRows) continue;
      const next = more === undefined ? (isLast ? undefined : `${partition + 1}/`) : `${partition}/${more}`;
      return request.reply(
        reply.message,
        { ...headOf(replies), cursor: next, [list]: rows },
        answer.position,
      );
    }
  };
}

/**
 * Pages through lists as if each had the rows of one partition after another. The query has `skipCount`, and its reply
 * `remainingCount`, unless the active version has no pages.
 *
 * @param join joins what else the first pages have
 */
export function skippingInAll(path: string, lists: readonly string[], pageRows: number, join: Join): Way {
  return async (request) => {
    const skipCount = (request.fields["skipCount"] as number | undefined) ?? 0;
    const end = skipCount + pageRows;
    const ask = (partition: number, skipped: number): Promise<PartitionAnswer> =>
      request.query(partition, path, { ...request.fields, skipCount: skipped || undefined });
    const firsts = await (skipCount === 0
      ? request.sendToAll()
      : Promise.all(request.partitions.map((partition) => ask(partition, 0))));
    const pages: Fields[] = [];
    let remainingCount = 0;
    for (const [at, first] of firsts.entries()) {
      for (let answer = first, read = pageRows; ; answer = await ask(at + 1, read), read += pageRows) {
        const page = request.replyIn(answer)?.fields;
        if (page === undefined) return answer;
        pages.push(page);
        const remaining = (page["remainingCount"] as number | undefined) ?? 0;
        if (remaining > 0 && read < end) continue;
        remainingCount += remaining;
        break;
      }
    }
    const hasPages = pages[0]!["remainingCount"] !== undefined;
    const cut = lists.map((list) => {
      const rows = pages.flatMap((page) => (page[list] as readonly Fields[] | undefined) ?? []);
      remainingCount += Math.max(0, rows.length - end);
      return [list, rows.slice(skipCount, end)] as const;
    });
    return joined(request, firsts, (replies, message) => ({
      ...join(replies, message),
      ...Object.fromEntries(cut),
      ...(hasPages && { remainingCount }),
    }));
  };
}

/** Refuses requests that no partition can carry out for all. */
export function inNone(reason: string): Way {
  return (request) => Promise.resolve(request.refuse(reason));
}

function joined(request: SpreadRequest, answers: readonly PartitionAnswer[], join: Join): PartitionAnswer {
  const replies = answers.map((answer) => request.replyIn(answer));
  const failure = request.failureIn(answers);
  if (failure !== undefined) return failure;
  const { message } = replies[0]!;
  const fields = replies.map((reply) => reply!.fields);
  const position = Math.max(...answers.map((answer) => answer.position));
  return request.reply(message, join(fields, message), position);
}
