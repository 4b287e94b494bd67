import { availableParallelism } from "node:os";
import {
  compiledModule,
  isInstalled,
  moduleOfPart,
  defaultApplicationName,
} from "@lockstep/host/node/application-folder";
import { type Command, InvalidArgumentError } from "commander";
import { print, setExitCode } from "../../output/terminal.ts";

/** The test kit imports the CLI, so the CLI knows it only by this. */
interface Simulator {
  simulateSystem(options: object, say: (line: string) => void): Promise<number>;
}

/** Adds `lockstep simulate`, which runs the application in the whole-system simulator. */
export function addCommands(program: Command): void {
  program
    .command("simulate")
    .description(
      "run this application, its effects and its clients through faults, on a virtual clock and network",
    )
    .option("--seeds <count>", "number of seeds to run", whole, 20)
    .option("--from <seed>", "first seed", whole, 1)
    .option("--seed <seed>", "run only this seed", whole)
    .option("--scenario <name>", "services or clients; default: both in turn")
    .option("--threads <count>", "number of seeds that run in parallel", whole, availableParallelism())
    .option("--verbose", "print every event")
    .action(async (options: object) => {
      const { app = defaultApplicationName() } = program.opts<{ app?: string }>();
      const applicationUrl = compiledModule(app, "application");
      const module = moduleOfPart(isInstalled ? "test-kit" : "testing", "system/simulate-system");
      const simulator = (await import(module)) as Simulator;
      setExitCode(await simulator.simulateSystem({ ...options, applicationUrl }, print));
    });
}

function whole(text: string): number {
  if (/^(\d{1,15}|0x[\da-f]{1,13})$/i.test(text)) return Number(text);
  throw new InvalidArgumentError("A whole number.");
}
