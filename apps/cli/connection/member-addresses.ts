import type { MovedMember, NewMember } from "@lockstep/cluster/client/admin-messages";
import { startCommandOf } from "@lockstep/host/node/options/command-lines";
import { membersText, parseMembers } from "@lockstep/host/node/options/members";
import { type Command, InvalidArgumentError } from "commander";
import type { NamedCluster } from "./named-cluster.ts";
import { askLeader } from "./native-client.ts";
import { gatewayOrigin, nativeAddress } from "../input/name-options.ts";
import { positiveInteger } from "../input/positive-integer.ts";
import { replyWith } from "../output/refusal.ts";

/** Addresses of a member that does not use the default ports. */
export interface AddressOptions {
  readonly peer?: string;
  readonly native?: string;
  readonly gateway?: string;
}

/** Reads `4=10.0.0.4`, as in `--members`, or a number alone. @throws InvalidArgumentError */
export function namedMember(text: string): MovedMember {
  if (!text.includes("=")) return { nodeId: positiveInteger(text) };
  try {
    const { nodeId, peerAddress, clientAddress, gatewayUrl } = parseMembers(text)[0]!;
    return { nodeId, peerAddress, clientAddress, gatewayUrl: gatewayUrl! };
  } catch (error) {
    throw new InvalidArgumentError((error as Error).message);
  }
}

/** Adds the options for a member's addresses to a command. */
export function withAddressOptions(command: Command): Command {
  return command
    .option("--peer <address>", "its peer address: host:port", nativeAddress)
    .option("--native <address>", "its address for the native protocol: host:port", nativeAddress)
    .option("--gateway <url>", "URL of its gateway: http://host:port", gatewayOrigin);
}

/** Adds the addresses from options, which override those derived from the host. */
export function addressed(named: MovedMember, { peer, native, gateway }: AddressOptions): MovedMember {
  return {
    ...named,
    ...(peer === undefined ? {} : { peerAddress: peer }),
    ...(native === undefined ? {} : { clientAddress: native }),
    ...(gateway === undefined ? {} : { gatewayUrl: gateway }),
  };
}

/** Returns the command that starts a new member, and the numbers of the present members. */
export async function startOf(
  cluster: NamedCluster,
  added: NewMember,
): Promise<{ start: string; present: number[] }> {
  const { clusterId, members: present } = await cluster.connected(async ({ client, status }) => ({
    ...replyWith("members", await askLeader(client, { ask: "members" })),
    clusterId: status.clusterId,
  }));
  const hidden = present.find(({ peerAddress }) => peerAddress === "");
  if (hidden !== undefined) {
    const { nodeId } = hidden;
    throw new Error(
      `other members cannot reach node ${nodeId}, which runs without --members: start it with --members ${nodeId}=HOST first`,
    );
  }
  const members = [...present, added].flatMap(({ gatewayUrl, ...member }) =>
    gatewayUrl === undefined ? [] : [{ ...member, gatewayUrl }],
  );
  const number = clusterId === 1 ? "" : `--cluster ${clusterId} `;
  const options = `--node ${added.nodeId} ${number}--members ${membersText(members)}`;
  return {
    start: startCommandOf(cluster.application, options),
    present: present.map(({ nodeId }) => nodeId),
  };
}
