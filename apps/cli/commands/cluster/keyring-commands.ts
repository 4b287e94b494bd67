import type { Command } from "commander";
import type { ServingCluster } from "../../connection/named-cluster.ts";
import { positiveInteger } from "../../input/positive-integer.ts";
import { print, printError, setExitCode } from "../../output/terminal.ts";

const ACCEPT_LOSS = "proceed; without this option, the command only prints how many keys it would destroy";

/** Adds the commands that destroy keys of personal data (docs/building/personal-data.md). */
export function addCommands(program: Command, cluster: ServingCluster): void {
  const keyring = program
    .command("keyring")
    .description("give up lost keys of personal data, or destroy unused ones");

  keyring
    .command("give-up")
    .description("declare the keys that no running node has erased, so that personal data is served again")
    .option("--accept-loss", ACCEPT_LOSS)
    .action(async ({ acceptLoss }: { acceptLoss?: true }) => {
      const isAccepted = acceptLoss === true;
      const { count } = (await cluster.askLeader({ ask: "giveUpKeys", isAccepted }, "changed")).changed;
      if (isAccepted) return print(`given up: ${count} keys. Their personal data reads as erased`);
      dryRun(
        `${count} keys are on no running node. A member that is down, or any backup since the first personal command, may have them.\n` +
          "Once they are given up, their personal data reads as erased for good.",
      );
    });

  keyring
    .command("expire")
    .description("erase everybody whose personal data no command has carried for some time")
    .requiredOption("--unused-days <days>", "your retention period", positiveInteger)
    .option("--accept-loss", ACCEPT_LOSS)
    .action(async ({ unusedDays, acceptLoss }: { unusedDays: number; acceptLoss?: true }) => {
      const isAccepted = acceptLoss === true;
      const { count } = (await cluster.askLeader({ ask: "expireKeys", unusedDays, isAccepted }, "changed"))
        .changed;
      if (isAccepted) return print(`destroyed: ${count} keys. Their personal data reads as erased`);
      dryRun(
        `${count} keys have not been used for ${unusedDays} days. Their personal data would read as erased, on invoices too.`,
      );
    });
}

function dryRun(finding: string): void {
  printError(`${finding}\nNothing was done. To continue, repeat the command with --accept-loss.`);
  setExitCode(2);
}
