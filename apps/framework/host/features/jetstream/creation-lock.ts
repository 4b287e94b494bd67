import { setTimeout as delay } from "node:timers/promises";
import { type KV, Kvm } from "@nats-io/kv";
import type { NatsConnection } from "@nats-io/transport-node";
import { isWrongSequence } from "./log-stream.ts";

const KEY = "lock";
/** After this time, the lock of a node that has died is free. A request to the servers takes at most 5 s. */
const HOLD_MS_MAX = 20_000;
const TRY_AGAIN_MS = 50;

/**
 * Lets one node at a time create the streams of a log.
 *
 * NATS 2.9.10 mixes concurrent requests for one stream: it takes the servers from the first and the rest from the last.
 * The stream may then claim three replicas and have one, or its replicas disagree on the subject for catching up.
 * Neither can harm the lock's own bucket, for which every node asks for one replica.
 */
export async function withCreationLock<Result>(
  connection: NatsConnection,
  name: string,
  create: () => Promise<Result>,
): Promise<Result> {
  const bucket = await new Kvm(connection).create(`${name}-creation`, {
    replicas: 1,
    ttl: HOLD_MS_MAX,
    allow_direct: false,
  });
  const revision = await acquire(bucket);
  try {
    return await create();
  } finally {
    // A lock that cannot be released expires, or has expired already.
    await bucket.delete(KEY, { previousSeq: revision }).catch(() => {});
  }
}

async function acquire(bucket: KV): Promise<number> {
  for (;;) {
    try {
      return await bucket.create(KEY, "");
    } catch (error) {
      if (!isWrongSequence(error)) throw error;
    }
    await delay(TRY_AGAIN_MS);
  }
}
