import type { Contract } from "@lockstep/domain/contract/contract";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import { anyOfAll, rowsOfAll, sums } from "@lockstep/gateway/partitions/joins";
import type { Join, PartitionRules, Way } from "@lockstep/gateway/partitions/partition-rules";
import { inAll, inOnlyOne, inTurn } from "@lockstep/gateway/partitions/ways";
import type { Application } from "@lockstep/host/application";

/**
 * Adds the requests and channels of an application's extensions to the products' rules. Each partition has its own state of
 * an extension, so only its author knows whether a command may run in all of them: without a rule, it is rejected.
 */
export function withExtensionRules(
  rules: PartitionRules,
  { features = [], projections = [] }: Application,
): PartitionRules {
  const [ways, joins, onlyInFirst] = [{ ...rules.ways }, { ...rules.joins }, [...rules.onlyInFirst]];
  for (const { name, extends: additions, partitions = {} } of features) {
    if (additions === undefined) continue;
    if (partitions === "first") {
      onlyInFirst.push(name);
      continue;
    }
    const { contract } = additions;
    const pathOf = (part: string): string => `${name}.${kebab(part)}`;
    for (const [request, { fields }] of Object.entries({ ...contract.commands, ...contract.queries })) {
      const [path, rule] = [pathOf(request), partitions[request] ?? guardRule(contract, request)];
      if (rule === "first") onlyInFirst.push(path);
      else if (rule !== undefined) {
        joins[path] = rule === "sum" ? total : anyOfAll;
        ways[path] = inAll(joins[path]);
      } else {
        const advice = `${path} names no partition: give ${request} a rule in the extension's partitions`;
        ways[path] = "partition" in fields ? inNamed : inOnlyOne(advice);
      }
    }
    for (const [channel, { image }] of Object.entries(contract.channels)) {
      if (image !== undefined && partitions[image] === "first") onlyInFirst.push(pathOf(channel));
    }
    // A page of these lists may end early, so the rows of several partitions cannot be merged by time.
    const lists = projections.find(({ protocol }) => protocol.contract.partOf === name)?.protocol.contract;
    for (const path of Object.keys(lists?.queries ?? {}).map(pathOf)) ways[path] = inTurn(path, "rows");
  }
  return { ...rules, ways, joins, onlyInFirst };
}

/** A channel has events in every partition, so each must admit the reader. */
function guardRule({ channels }: Contract, query: string): "all" | undefined {
  return Object.keys(channels).some((name) => kebab(query) === `may-read-${kebab(name)}`) ? "all" : undefined;
}

/** Adds up the numbers, and concatenates the lists. */
const total: Join = (replies, message) => {
  const lists = Object.entries(message.definition.fields).flatMap(([name, { kind }]) =>
    kind === "group" ? name : [],
  );
  const rows = rowsOfAll(...lists)(replies, message);
  return { ...sums(replies, message), ...Object.fromEntries(lists.map((list) => [list, rows[list]])) };
};

const inNamed: Way = async (request) => {
  const partition = request.partitions.find((each) => each === request.fields["partition"]);
  if (partition !== undefined) return request.send(partition);
  return request.refuse(`partition must be from 1 to ${request.partitions.length}`);
};
