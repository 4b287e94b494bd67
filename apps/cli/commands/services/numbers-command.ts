import { checkLostData } from "@lockstep/host/node/versions/lost-data";
import { keepNumbers } from "@lockstep/host/node/versions/numbers-file";
import type { Command } from "commander";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import { print } from "../../output/terminal.ts";

/** Adds `lockstep numbers`, which prepares a build for production without starting a node. */
export function addCommands(program: Command, cluster: NamedCluster): void {
  program
    .command("numbers")
    .description("write the numbers files of one-file services and extensions, from the compiled code")
    .action(() => {
      // First: numbers for an undeclared rename would stay in the file.
      checkLostData(cluster.application, cluster.path);
      const written = keepNumbers(cluster.application, false);
      for (const path of written) print(`${path} written: commit it`);
      if (written.length === 0) print("the numbers are up to date");
    });
}
