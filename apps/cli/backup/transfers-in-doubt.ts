import { partitionOfId } from "@lockstep/domain/partitions/partition-numbers";
import { TransferStatus } from "@lockstep/domain/partitions/partitions-messages";
import { textTable } from "../output/text-table.ts";
import type { Money, PartitionBooks } from "./partition-books.ts";

interface Doubt extends Money {
  readonly finding: string;
}

/** Lists the transfers on which restored partitions disagree, or that were under way: their logs end at different moments. */
export function transfersInDoubtText(all: readonly PartitionBooks[]): string {
  const pairs = all.flatMap((from) =>
    all
      .filter((to) => to !== from)
      .map((to) => ({ from: from.partition, to: to.partition, ...compare(from, to) })),
  );
  const rows = pairs.flatMap(({ from, to, doubts }) =>
    doubts.map(({ transferId, accountId, assetId, amount, finding }) => [
      transferId,
      from,
      to,
      accountId,
      assetId,
      amount,
      finding,
    ]),
  );
  const warnings = pairs
    .filter(({ unlisted }) => unlisted > 0)
    .map(
      ({ from, to, unlisted }) =>
        `WARNING: ${unlisted} more from partition ${from} to ${to} are too old to list: restore with --to-time, to the earliest time above`,
    );
  if (rows.length + warnings.length === 0) return "No transfer between partitions is in doubt.";
  const table = textTable(["transfer", "from", "to", "account", "asset", "amount", "finding"], rows);
  return ["Transfers in doubt (docs/operating/restore.md):", table, ...warnings].join("\n");
}

/** A link numbers its requests without gaps, and the receiver applies them in order, so two numbers tell who is ahead. */
function compare(from: PartitionBooks, to: PartitionBooks): { doubts: Doubt[]; unlisted: number } {
  const { sessionId = 0, firstNumber = 1, lastNumber = 0 } = from.links.get(to.partition) ?? {};
  const appliedNumber = to.applied.get(sessionId) ?? 0;
  const sent = from.sent.filter(({ toPartition }) => toPartition === to.partition);
  const withStatus = (wanted: TransferStatus): Money[] => sent.filter(({ status }) => status === wanted);
  const receivedIds = new Set(to.received.map(({ transferId }) => transferId));
  const isReceived = ({ transferId }: Money): boolean => receivedIds.has(transferId);

  const lostCount = Math.max(0, firstNumber - 1 - appliedNumber);
  const lost = lostCount === 0 ? [] : withStatus(TransferStatus.Arrived).slice(-lostCount);
  const lastId = from.sent.at(-1)?.transferId ?? 0;
  const unsent = to.received.filter(
    ({ transferId }) => partitionOfId(transferId) === from.partition && transferId > lastId,
  );
  const pending = withStatus(TransferStatus.Sent);
  const appliedCount = Math.max(0, appliedNumber - firstNumber + 1);
  // Without a session the sender takes its requests for unsent, and sends them when it is resumed.
  const underWay =
    sessionId === 0
      ? found(pending.filter(isReceived), "will be credited twice")
      : [
          ...found(pending.slice(0, appliedCount), "complete"),
          ...found(pending.slice(appliedCount), "debited, not credited"),
        ];
  return {
    doubts: [
      ...found(withStatus(TransferStatus.Unknown), "unknown before the restore"),
      ...found(
        lost.filter((each) => !isReceived(each)),
        "debited, not credited",
      ),
      ...underWay,
      ...found(unsent, "credited, not debited"),
    ],
    unlisted: lostCount - lost.length + Math.max(0, appliedNumber - lastNumber - unsent.length),
  };
}

const found = (transfers: readonly Money[], finding: string): Doubt[] =>
  transfers.map((each) => ({ ...each, finding }));
