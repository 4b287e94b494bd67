import { createInterface } from "node:readline/promises";
import { basename, join } from "node:path";
import { DevLoop } from "@lockstep/host/tools/dev/dev-loop";
import { sourceAt } from "@lockstep/host/tools/dev/source";
import type { Command } from "commander";

/** Adds `lockstep dev`, which runs a service while a developer writes it. */
export function addCommands(program: Command): void {
  program
    .command("dev")
    .description(
      "run a service on one node; on each save, replay all past commands with the new code and list the replies that differ",
    )
    .argument("[source]", "file with the service, or folder of the application", ".")
    .argument("[options...]", "options of the node, such as --port 8081")
    .allowUnknownOption()
    .action(async (place: string, options: readonly string[]) => {
      const source = sourceAt(place.startsWith("-") ? "." : place);
      const { data = join(source.folder, "data/dev", basename(source.name, ".ts")) } = program.opts<{
        data?: string;
      }>();
      const terminal = createInterface({ input: process.stdin, output: process.stdout });
      let isOver = false;
      terminal.once("close", () => (isOver = true));
      const loop = new DevLoop(source, {
        data,
        options: place.startsWith("-") ? [place, ...options] : options,
        print: (line) => console.log(line),
        async ask(question, signal, isYes) {
          if (isOver) return isYes; // Without a terminal, the newest code runs unless it loses data.
          const answer = await terminal
            .question(`${question} ${isYes ? "[Y/n]" : "[y/N]"} `, { signal })
            .catch(() => "no"); // The question was interrupted.
          return isYes ? !/^n/i.test(answer.trim()) : /^y/i.test(answer.trim());
        },
      });
      for (const signal of ["SIGINT", "SIGTERM"] as const) {
        process.once(signal, () => void loop.stop().then(() => process.exit(0)));
      }
      terminal.once("SIGINT", () => process.kill(process.pid, "SIGINT"));
      await loop.start();
    });
}
