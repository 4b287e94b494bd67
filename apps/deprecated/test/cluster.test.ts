import type { NodeOptions } from "@lockstep/cluster/node/node-options";
import { createMessage, MessageType } from "@lockstep/cluster/raft/message";
import { expect, test } from "vitest";
import { appendBatches, CLUSTER_ID } from "../../../cluster/test/log-batches.ts";
import { makeDirectory, readAll, Reports } from "../../../cluster/test/log-directories.ts";
import { Rig } from "../../../cluster/test/node-rig.ts";
import { FileLog } from "../cluster/file-log.ts";
import { MemberNode } from "../cluster/member-node.ts";
import { NodeParts } from "../cluster/node-parts.ts";

test("a FileLog has its batches again when it is reopened", async () => {
  const options = {
    directory: makeDirectory(),
    clusterId: CLUSTER_ID,
    nodeId: 1,
    listener: new Reports(),
    bytesMax: 2 ** 18,
  };
  const log = new FileLog(options);
  const batches = appendBatches(log, 3, 1);
  await log.close();
  const reopened = new FileLog(options);
  expect([...readAll(reopened).values()]).toEqual(batches.map((bytes) => Buffer.from(bytes)));
  await reopened.close();
});

class OwnNode extends MemberNode {
  wake(): void {
    this.receive();
  }
  protected until(): void {}
}

test("a subclass of MemberNode follows the leader whose heartbeat it receives", () => {
  const { nodes } = new Rig({ nodes: 3 });
  const node = new OwnNode(Reflect.get(nodes.get(1)!.node, "options") as NodeOptions);
  expect(node).toBeInstanceOf(NodeParts);
  expect(node.leader().leaderId).toBe(0);
  const from = nodes.get(2)!.node.raft.id;
  node.onPeerMessage({ ...createMessage(MessageType.Heartbeat, node.raft.id), from, term: 99 }, 0);
  expect(node.welcome()).toMatchObject({ nodeId: 1, leaderId: 2 });
});
