import { TransferStatus } from "@lockstep/domain/partitions/partitions-messages";
import { expect, test } from "vitest";
import { transfersInDoubtText } from "../backup/transfers-in-doubt.ts";

const money = (transferId: number) => ({ transferId, accountId: 1, assetId: 1, amount: 100 });
const upTo = (count: number): number[] => Array.from({ length: count }, (_, at) => at + 1);

/** Partition 1 has sent four transfers, and has the answers to two. @param unseen received ones from before the snapshot */
function textAfter(receivedCount: number, unseen = 0): string {
  const empty = { partitionCount: 2, sent: [], received: [], links: new Map(), applied: new Map() };
  const sent = upTo(4).map((id) => ({
    ...money(id),
    toPartition: 2,
    status: id <= 2 ? TransferStatus.Arrived : TransferStatus.Sent,
  }));
  return transfersInDoubtText([
    { ...empty, partition: 1, sent, links: new Map([[2, { sessionId: 7, firstNumber: 3, lastNumber: 4 }]]) },
    {
      ...empty,
      partition: 2,
      received: upTo(receivedCount).slice(unseen).map(money),
      applied: new Map([[7, receivedCount]]),
    },
  ]);
}

test.each([
  [1, ["2 debited, not credited", "3 debited, not credited", "4 debited, not credited"]],
  [3, ["3 complete", "4 debited, not credited"]],
  [5, ["3 complete", "4 complete", "5 credited, not debited"]],
])("with %i transfers at the receiver, the restore lists %j", (count, expected) => {
  const rows = textAfter(count).matchAll(/^ *(\d+) .* 100 +(.*\S)/gm);
  expect(Array.from(rows, ([, id, finding]) => `${id} ${finding}`)).toEqual(expected);
});

test("transfers that only the receiver's snapshot has are counted", () => {
  expect(textAfter(7, 6)).toContain("2 more from partition 1 to 2");
});
