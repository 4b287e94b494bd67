import { Batch } from "@lockstep/cluster/log/batches/batch";
import { CommandCursor } from "@lockstep/cluster/log/batches/command-cursor";
import { LogReader } from "@lockstep/cluster/log/log-reader";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { schemaIdOf, templateIdOf } from "@lockstep/cluster/state-machine/system-messages";
import { type Entity, valuesOf, visitEntities } from "@lockstep/cluster/time-travel/entity";
import { protocol } from "@lockstep/domain/contract/protocol";
import { partitionsContract } from "@lockstep/domain/partitions/partitions-contract";
import { type Message, partitionsCodecs } from "@lockstep/domain/partitions/partitions-messages";
import { linkSchemaId } from "@lockstep/domain/partitions/peer-partitions";
import type { Transfer } from "@lockstep/domain/partitions/transfers";
import { decodedMessageAt } from "@lockstep/host/node/decoded-message";

const READ_BYTES = 1_048_576;

export type Money = Message<"ReceiveMoney">;

/** What a restored partition knows of the transfers between partitions. */
export interface PartitionBooks {
  readonly partition: number;
  readonly partitionCount: number;
  /** The pending transfers and the latest finished ones, oldest first. */
  readonly sent: readonly Transfer[];
  /** Those that have come in since its snapshot. */
  readonly received: readonly Money[];
  /** By receiving partition: the session there, and the numbers of the unanswered requests in it. */
  readonly links: ReadonlyMap<
    number,
    { readonly sessionId: number; readonly firstNumber: number; readonly lastNumber: number }
  >;
  /** By session: the number of the last request that this partition has applied. */
  readonly applied: ReadonlyMap<number, number>;
}

export async function readBooks(
  partition: number,
  machine: StateMachine,
  directory: string,
): Promise<PartitionBooks> {
  const entities: Entity[] = [];
  visitEntities(
    machine,
    () => true,
    (entity) => entities.push(entity),
    { services: [partitionsContract.name] },
  );
  const [own, ...transfers] = entities;
  return {
    partition,
    partitionCount: Number(valuesOf(own, "partitionCount")[0]),
    sent: transfers.map(
      ({ key, fields }) =>
        ({
          transferId: key,
          ...Object.fromEntries(fields.map(({ name, value }) => [name, value])),
        }) as Transfer,
    ),
    received: await receivedIn(directory),
    links: new Map(Array.from(machine.links, (link) => [link.schemaId - linkSchemaId(0), link])),
    applied: new Map(Array.from(machine.sessions, ({ id, lastCorrelationId }) => [id, lastCorrelationId])),
  };
}

async function receivedIn(directory: string): Promise<Money[]> {
  const { schemaId, commands } = partitionsContract;
  const protocols = [protocol(partitionsContract, partitionsCodecs)];
  /** By id: after a failover, a request may be in the log twice. */
  const received = new Map<number, Money>();
  const visit = (bytes: Uint8Array): void => {
    for (const cursor = new CommandCursor(new Batch(bytes)); cursor.next();) {
      const [{ view }, at] = [cursor.batch, cursor.messageOffset];
      if (schemaIdOf(view, at) !== schemaId || templateIdOf(view, at) !== commands.ReceiveMoney.id) continue;
      const money = decodedMessageAt(view, at, protocols).fields as Money;
      received.set(money.transferId, money);
    }
  };
  const log = await LogReader.open(directory);
  try {
    for (let next = log.firstIndex; next <= log.lastIndex;) next = log.read(next, READ_BYTES, visit);
  } finally {
    await log.close();
  }
  return [...received.values()];
}
