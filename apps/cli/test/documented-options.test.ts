import { readFileSync } from "node:fs";
import { application } from "@lockstep/test-kit/application";
import { Command } from "commander";
import { expect, test } from "vitest";
import { addCommands as addLogCommands } from "../commands/log/log-commands.ts";
import { addCommands as addRecoverCommands } from "../commands/cluster/recover-commands.ts";
import { addCommands as addSnapshotCommands } from "../commands/cluster/snapshot-commands.ts";
import { NamedCluster } from "../connection/named-cluster.ts";

const page = ["storage-and-history", "inspect-a-node", "backup", "restore", "jetstream"]
  .map((name) => readFileSync(new URL(`../../../docs/operating/${name}.md`, import.meta.url), "utf8"))
  .join("\n");

/** Lists the commands that have an action, with their full names, such as "log tail". */
function leaves(command: Command, name: string): [string, Command][] {
  const below = command.commands.flatMap((each) => leaves(each, `${name} ${each.name()}`.trim()));
  return command.commands.length > 0 && !["snapshot", "backup"].includes(command.name())
    ? below
    : [[name, command], ...below];
}

const program = new Command();
const cluster = new NamedCluster(application, () => []);
addLogCommands(program, cluster);
addSnapshotCommands(program, cluster);
addRecoverCommands(program, cluster);

test.each(leaves(program, ""))(
  "`lockstep %s` is documented with its options and what it prints",
  (name, command) => {
    const shown = new RegExp(`^\\$ lockstep ${name}( (--|\\w+/).*)?\\n[^$\`\\n]`, "m");
    expect(page).toMatch(shown);
    const missing = command.options.flatMap(({ long }) => (page.includes(long!) ? [] : long!));
    expect(missing).toEqual([]);
  },
);
