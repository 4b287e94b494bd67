import type { AdminRequest, MovedMember } from "@lockstep/cluster/client/admin-messages";
import type { Command } from "commander";
import {
  type AddressOptions,
  addressed,
  namedMember,
  startOf,
  withAddressOptions,
} from "../../connection/member-addresses.ts";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import { positiveInteger } from "../../input/positive-integer.ts";
import { textTable } from "../../output/text-table.ts";
import { print } from "../../output/terminal.ts";
import { SHARED_SECRETS } from "./init-command.ts";

/** A change waits for a majority, and for an earlier change to end. */
const CHANGE_TIMEOUT_MS = 10_000;

/** Adds the commands that list the members of the cluster and change them while it runs. */
export function addCommands(program: Command, cluster: NamedCluster): void {
  const change = (request: AdminRequest): Promise<object> =>
    cluster.askLeader(request, "done", CHANGE_TIMEOUT_MS);
  const members = program
    .command("members")
    .description("list, add, move, promote and remove the nodes of the cluster");

  members
    .command("list", { isDefault: true })
    .description("list the members with their state and log progress")
    .option("--json", "print JSON")
    .action(async (options: { json?: true }) => {
      const answer = await cluster.askLeader({ ask: "members" }, "members");
      if (options.json) {
        print(JSON.stringify(answer, null, 2));
        return;
      }
      const head = ["node", "incarnation", "state", "log", "behind", "peer", "native", "gateway"];
      const rows = answer.members.map((member) => {
        const { matchIndex, isActive, isLeader, standing } = member;
        return [
          member.nodeId,
          member.incarnation,
          isLeader ? `${standing}, leads` : isActive === false ? `${standing}, silent` : standing,
          matchIndex ?? "",
          matchIndex === undefined ? "" : answer.lastIndex - matchIndex,
          member.peerAddress,
          member.clientAddress,
          member.gatewayUrl ?? "",
        ];
      });
      print(textTable(head, rows));
    });

  withAddressOptions(members.command("add"))
    .description("add a node as a learner; it votes once promoted")
    .argument("<node>", "node id and host, as in --members: 4=10.0.0.4", namedMember)
    .action(async (named: MovedMember, options: AddressOptions) => {
      const { nodeId, peerAddress, clientAddress, gatewayUrl } = addressed(named, options);
      if (peerAddress === undefined || clientAddress === undefined) {
        throw new Error(
          `its address is missing: lockstep members add ${nodeId}=HOST, or --peer and --native`,
        );
      }
      const addresses = { peerAddress, clientAddress, ...(gatewayUrl === undefined ? {} : { gatewayUrl }) };
      const member = { nodeId, ...addresses };
      const { start, present } = await startOf(cluster, member); // First: once the member is added, nothing may fail.
      await change({ ask: "addMember", member });
      print(
        `node ${nodeId} is a learner. Copy ${SHARED_SECRETS} into its data directory, which is empty otherwise, and start it\n` +
          "with the options that the others have, such as --production and --peer-tls:\n" +
          `  ${start}\n` +
          `When it has caught up: lockstep members promote ${nodeId}`,
      );
      if (present.length === 1) {
        print(
          `Remove --init from the options of node ${present[0]}, if present: with it, an empty disk bootstraps a second cluster`,
        );
      }
    });

  withAddressOptions(members.command("move"))
    .description("give a node a new address: stop it, move its directory, then run this command")
    .argument("<node>", "node id, with its host if it uses the default ports: 2=10.0.0.9", namedMember)
    .action(async (named: MovedMember, options: AddressOptions) => {
      const member = addressed(named, options);
      const { nodeId } = member;
      if (Object.keys(member).length === 1) {
        throw new Error(`its new address is missing: ${nodeId}=HOST, or --peer, --native or --gateway`);
      }
      await change({ ask: "moveMember", member });
      print(
        `node ${nodeId} has the new address on all nodes. Start it with its directory and the new --members;
` + "the other nodes keep the new address, even when they start with their old --members",
      );
    });

  members
    .command("promote")
    .description("promote a learner to voter, once its log has caught up")
    .argument("<node>", "node id", positiveInteger)
    .action(async (nodeId: number) => {
      await change({ ask: "promoteMember", nodeId });
      print(`node ${nodeId} votes`);
    });

  members
    .command("remove")
    .description("remove a node from the cluster permanently")
    .argument("<node>", "node id", positiveInteger)
    .action(async (nodeId: number) => {
      await change({ ask: "removeMember", nodeId });
      print(`node ${nodeId} is no longer a member; you can stop its process`);
    });
}
